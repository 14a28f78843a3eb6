#pragma once

// The commands that scripts and lessons on a terminal have in common.

#include "cli/console/command_set.h"

namespace halab::lab {
class LessonController;
}

namespace halab::app {

class ConsoleCluster;
class RunHistory;

/// Adds the faults, `link`, `apply`, `fire` and `resolve`.
void addFaultCommands(CommandSet& commands);
/// Adds the commands that show what the window's inspector pages show. `history` must outlive `commands`.
void addPageCommands(CommandSet& commands, const RunHistory& history);
/// Adds `query`, `plot`, `samples` and `chart`.
void addQueryCommands(CommandSet& commands);
void addLogCommand(CommandSet& commands);
void addSilenceCommands(CommandSet& commands);
/// Adds the commands that change, save and export a cluster. `cluster` must outlive `commands`.
void addDesignCommands(CommandSet& commands, ConsoleCluster& cluster);

/// Takes back the latest change to a cluster.
CommandResponse undoDesignChange(lab::Session& session);

/// Adds all of the above, and those of guide_commands.h and node_files.h.
void addSharedCommands(CommandSet& commands, const RunHistory& history, ConsoleCluster& cluster);
/// Returns true for a challenge and for a cluster.
bool hasUndo(const lab::Exercise& exercise);
/// Takes back the latest move of a challenge, or the latest change to a cluster.
CommandResponse undoLastChange(lab::LessonController& controller, lab::Session& session);

} // namespace halab::app
