#pragma once

// Executes the commands of `halab run` that come from a script or a pipe. A terminal gets cli/lesson instead.
// In the simulated world, lab time advances only while a command is running.

#include "cli/console/command_reader.h"
#include "cli/console/command_set.h"
#include "cli/console/console_cluster.h"
#include "lab/pilot/lesson_controller.h"

#include <string>

namespace halab::app {

class RunHistory;

class LabConsole {
public:
    /// Creates a console that reads lab commands from `lines`. `controller` must have an active run whenever the
    /// console is used. `ownFolder` is as for ConsoleCluster.
    LabConsole(lab::LessonController& controller, const RunHistory& history, CommandReader lines,
        const std::string& ownFolder);
    LabConsole(const LabConsole&) = delete;
    LabConsole& operator=(const LabConsole&) = delete;

    /// Executes the pending input lines; in the simulated world, blocks until there is one. Returns false if the
    /// student quits, the current step must restart, or a script has ended.
    bool processInput();
    /// Returns the maximum lab time that may pass before the next call of processInput().
    Duration maxPollDelay() const;
    /// Returns the error of a rejected script line, with its location, or success.
    const Status& scriptStatus() const { return m_scriptStatus; }

    std::string helpText() const;
    const ConsoleCluster& cluster() const { return m_cluster; }

private:
    void addOwnCommands();
    /// Restarts the current step or, if `solve` is true, plays its solution.
    CommandResponse restartOrSolveStep(const lab::Session& session, bool solve);
    bool isSimulated() const;
    /// Returns true while the previous command is still running, so that the next line must wait.
    bool isBusy() const;

    lab::LessonController& m_controller;
    ConsoleCluster m_cluster;
    CommandSet m_commands;
    CommandReader m_lines;
    Status m_scriptStatus;
    Time m_waitDeadline = zeroTime;
    bool m_hasQuit = false;
};

} // namespace halab::app
