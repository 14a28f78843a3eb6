#pragma once

// Compares a rollout with the deployment that the patched files describe, before the user sees either.

#include "pairing/machine_paths.h"
#include "pairing/rollout/actions.h"
#include "pairing/rollout/machine_sync.h"

#include <vector>

namespace halab::pairing {

/// Fails unless the steps create exactly the data folders that new servers use, and nobody else uses these.
Status checkDataFolders(const std::vector<RolloutStep>& steps, const std::vector<PathUse>& uses);

/// Fails if a copy would hold a data folder or a file of another service.
Status checkCopies(const MachineSync& sync, const std::vector<PathUse>& uses);

} // namespace halab::pairing
