#include "cli/console/shared_commands.h"

#include "cli/console/guide_commands.h"
#include "cli/console/node_files.h"
#include "exercise/exercise.h"
#include "lab/pilot/lesson_controller.h"
#include "lab/runner/runner.h"

namespace halab::app {

void addSharedCommands(CommandSet& commands, const RunHistory& history, ConsoleCluster& cluster)
{
    addFaultCommands(commands);
    addPageCommands(commands, history);
    addQueryCommands(commands);
    addLogCommand(commands);
    addNodeFileCommands(commands);
    addSilenceCommands(commands);
    addGuideCommands(commands);
    addDesignCommands(commands, cluster);
}

bool hasUndo(const lab::Exercise& exercise) { return exercise.isCluster() || exercise.goal() != nullptr; }

CommandResponse undoLastChange(lab::LessonController& controller, lab::Session& session)
{
    if (session.exercise().isCluster())
        return undoDesignChange(session);
    if (!session.runner().countsMoves())
        return rejectCommand("Only a goal or a challenge has moves to take back. “again” restarts this step.");
    if (const auto moves = session.snapshot().guide.steps.back().moves; !moves || !moves->canUndo)
        return rejectCommand("There is no move to take back. “again” begins with a fresh cluster.");
    controller.undoMove();
    return {};
}

} // namespace halab::app
