#pragma once

// Determines which commands a shell script would run, without executing it. Loops over known words are unrolled. All
// branches of a conditional are followed, and the variables that they change become unknown.

#include "deploy/gaps.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace halab::deploy::shell {

/// One command of a shell script, with its variables already expanded.
struct ShellCommand {
    std::vector<SourceValue> words;
    std::string folder; ///< The working directory, as an input path.
};

using CommandCallback = std::function<void(const ShellCommand& command)>;

/// Interprets the shell script `files[name]`, starting in the script's folder. Calls `onCommand` for each command that
/// the script may run. If a limit ends the interpretation early, returns records of the missing information (Gap).
std::vector<Gap> readScript(
    const std::map<std::string, std::string>& files, const std::string& name, const CommandCallback& onCommand);

} // namespace halab::deploy::shell
