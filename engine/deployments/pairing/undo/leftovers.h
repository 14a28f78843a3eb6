#pragma once

// Asks the readers whether an undo would leave something of the pair behind.

#include "base/result.h"
#include "pairing/draft.h"

#include <set>
#include <string>

namespace halab::pairing {

/// Fails with the file and line of a new error, of a second server that is left, or of a reference to one that goes.
/// PairDraft::original() has the files after the undo, and `restored` is their deployment. PairDraft::input() has the
/// files before it. `oldErrors` are the rules that failed before the pair was made.
Status checkForLeftovers(PairDraft& draft, const deploy::Deployment& restored, const std::set<std::string>& oldErrors);

/// Returns the rules of `halab check` that find an error in `input`.
std::set<std::string> listFailedRules(const deploy::DeploymentInput& input);

} // namespace halab::pairing
