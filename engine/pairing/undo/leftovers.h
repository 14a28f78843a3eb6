#pragma once

// Asks the readers whether an undo would leave something of the pair behind.

#include "base/result.h"
#include "pairing/draft.h"

namespace halab::pairing {

/// Fails with the file and line of a new error, of a second server that is left, or of a reference to one that goes.
/// PairDraft::original() has the files after the undo, and `restored` is their deployment. PairDraft::input() has the
/// files before it.
Status checkForLeftovers(PairDraft& draft, const deploy::Deployment& restored);

} // namespace halab::pairing
