#pragma once

// Writes pair.sh, with which the owner starts the second machine, keeps it like the first, and takes it back.

#include "pairing/rollout/machine_sync.h"

#include <string>

namespace halab::pairing {

std::string formatPairScript(const MachineSync& sync);

} // namespace halab::pairing
