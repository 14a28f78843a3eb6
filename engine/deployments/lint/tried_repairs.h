#pragma once

// Tries the repairs that lint rules propose, before `halab check` or the window offers them.

#include "deploy/sources/source.h"
#include "lint/finding.h"

#include <vector>

namespace halab::lint {

/// Applies the repairs to a copy of `input` and checks it again. Keeps a repair only if its finding is then gone and no
/// new error has appeared. `findings` must be the complete result of checkDeployment(input).
std::vector<CheckFinding> keepTriedRepairs(const deploy::DeploymentInput& input, std::vector<CheckFinding> findings);

} // namespace halab::lint
