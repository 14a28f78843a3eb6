#pragma once

// Writes pair.sh, with which the owner starts the second machine, keeps it like the first, and takes it back.

#include "pairing/rollout/machine_sync.h"

#include <string>

namespace halab::pairing {

std::string formatPairScript(const MachineSync& sync);

// The parts of pair.sh that do not depend on the user's files. formatPairScript() puts them after the settings.

/// Returns the functions that list, send, install, compare and remove files.
std::string copyShellFunctions();
/// Each returns the functions that check, start, reload and stop the servers of one machine.
std::string composeShellFunctions();
std::string systemdShellFunctions();
/// Returns the shell functions for the subcommands of pair.sh, and the code that dispatches on its first argument.
std::string commandShellFunctions();

} // namespace halab::pairing
