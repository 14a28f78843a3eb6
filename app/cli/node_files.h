#pragma once

// The `halab run` commands that show a node's log, and show or change its configuration. Each takes the arguments of
// its command and returns the text to print.

#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// Runs `log NODE`: returns the node's latest log lines.
Result<std::string> showNodeLog(const lab::Session& session, const std::vector<std::string>& arguments);
/// Runs `show NODE [FILE]`: returns the file's content or, without FILE, the node's flags and file paths.
Result<std::string> showNodeFile(const lab::Session& session, const std::vector<std::string>& arguments);
/// Runs `edit NODE FILE YOUR-FILE` if `replacesFile` is true, otherwise `set NODE FILE PATH VALUE`.
Result<std::string> changeNodeFile(lab::Session& session, const std::vector<std::string>& arguments, bool replacesFile);
/// Runs `flag NODE NAME=VALUE …`. An empty value removes the flag.
Result<std::string> changeNodeFlags(lab::Session& session, const std::vector<std::string>& arguments);

} // namespace halab::app
