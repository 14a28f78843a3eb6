#pragma once

// The parts of pair.sh that do not depend on the user's files. pair_script.cpp puts them after the settings.

#include <string>

namespace halab::pairing {

/// Returns the functions that list, send, install, compare and remove files.
std::string copyShellFunctions();
/// Each returns the functions that check, start, reload and stop the servers of one machine.
std::string composeShellFunctions();
std::string systemdShellFunctions();
/// Returns the shell functions for the subcommands of pair.sh, and the code that dispatches on its first argument.
std::string commandShellFunctions();

} // namespace halab::pairing
