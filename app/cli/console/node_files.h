#pragma once

// The `halab run` commands that show or change a node's configuration.

#include "cli/console/command_set.h"

#include <string>

namespace halab::app {

/// Adds `show`, `set` and `flag`.
void addNodeFileCommands(CommandSet& commands);

/// Runs `edit NODE FILE YOUR-FILE`.
CommandResponse replaceNodeFile(const CommandCall& call);

/// Returns the path of the node's file that `name` identifies, by full path or by trailing components.
Result<std::string> resolveFileArgument(const lab::NodeSpec& node, const std::string& name);
/// Reads a file of this machine that is to replace a node's file. Fails if it is too large for that.
Result<std::string> readReplacementFile(const std::string& path);

} // namespace halab::app
