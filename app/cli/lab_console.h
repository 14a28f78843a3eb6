#pragma once

// The command interpreter of `halab run`. Executes typed or scripted commands: faults, alerts, waits, answers and
// hints. In the simulated world, lab time advances only while a command is running.

#include "cli/command_reader.h"
#include "lab/pilot/lesson_controller.h"

#include <string>
#include <utility>

namespace halab::app {

class LabConsole {
public:
    /// Creates a console that reads lab commands from `lines`. `controller` must have an active run whenever the
    /// console is used.
    LabConsole(lab::LessonController& controller, CommandReader lines)
        : m_controller(controller)
        , m_lines(std::move(lines))
    {
    }

    /// Executes the pending input lines; in the simulated world, blocks until there is one. Returns false if the
    /// student quits, the current step must restart, or a script has ended.
    bool processInput();
    /// Returns the maximum lab time that may pass before the next call of processInput().
    Duration maxPollDelay() const;
    /// Returns the error of a rejected script line, with its location, or success.
    const Status& scriptStatus() const { return m_scriptStatus; }

    static std::string helpText(bool isCluster);

private:
    /// Executes one command and returns the response to print. Error messages are complete sentences.
    Result<std::string> executeLine(lab::Session& session, const std::string& line);
    /// Restarts the current step or, if `solve` is true, plays its solution.
    Result<std::string> restartOrSolveStep(const lab::Session& session, bool solve);
    /// Prints the charts of the current step, or of the latest earlier step that has any.
    Result<std::string> printCharts(lab::Session& session);
    /// Delays the next command by a duration of lab time, such as "30s".
    Result<std::string> startWait(lab::Session& session, const std::string& durationText);
    bool isSimulated() const;
    /// Returns true while the previous command is still running, so that the next line must wait.
    bool isBusy() const;

    lab::LessonController& m_controller;
    CommandReader m_lines;
    Status m_scriptStatus;
    Time m_waitDeadline = zeroTime;
    bool m_hasQuit = false;
};

} // namespace halab::app
