#pragma once

// Finds the command that can use an input which another command has refused.

#include "deploy/sources/source.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

/// Returns a line such as "\nTry: halab explain am.log" to append to an error. Returns an empty string if no command
/// but `refusingCommand` takes the files of `input`.
std::string suggestCommandFor(const deploy::DeploymentInput& input, std::string_view refusingCommand);
/// Does the same for files that were not read as a deployment. Skips standard input and pipes, which cannot be read
/// twice.
std::string suggestCommandFor(const std::vector<std::string>& paths, std::string_view refusingCommand);

/// Returns the command to try after a drill has refused `input` with `error`.
std::string suggestNextCommand(const deploy::DeploymentInput& input, const Error& error);

/// Returns a line that points to `halab pair` if the user's files deploy a single server that it can double.
/// Otherwise returns an empty string.
std::string suggestPair(const deploy::DeploymentInput& input);

/// Returns true if the file at `path` has the name or the first lines of a server's log.
bool isServerLogFile(const std::string& path);

} // namespace halab::app
