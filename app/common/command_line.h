#pragma once

// Parses the arguments of HA Lab's own commands. Standalone servers use Flags::parse() directly, because their errors
// must match upstream's.

#include "base/flags.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// Parses `arguments`. The error for an unknown flag suggests the closest known one. `aliases` maps the spellings of
/// earlier releases to the current ones, such as "--to" to "--output". "-o" always stands for "--output".
Status parseCommandLine(
    Flags& flags, std::vector<std::string> arguments, const std::map<std::string, std::string>& aliases = {});

/// Like parseCommandLine(), but prints the error or the requested help. Returns the exit code if `command` ends there.
std::optional<int> parseOrPrintUsage(std::string_view command, Flags& flags, const std::vector<std::string>& arguments,
    const std::map<std::string, std::string>& aliases = {});

/// Prints `message` as an error of `command`, such as "halab run", and returns `exitCode`.
int reportCommandError(std::string_view command, std::string_view message, int exitCode = 2);

} // namespace halab::app
