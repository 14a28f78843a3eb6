#pragma once

// The command interpreter of `halab run`. Executes typed or scripted commands: faults, alerts, waits, answers and
// hints. In the simulated world, lab time advances only while a command is running.

#include "cli/typed_lines.h"
#include "lab/pilot/pilot.h"

#include <string>
#include <utility>

namespace halab::app {

class LabConsole {
public:
    /// `controller` must have an active run whenever the console is used.
    LabConsole(lab::Pilot& pilot, TypedLines lines)
        : m_pilot(pilot)
        , m_lines(std::move(lines))
    {
    }

    /// Executes the pending input lines; in the simulated world, blocks until there is one. Returns false if the
    /// student quits, the current step must restart, or a script has ended.
    bool attend();
    /// Returns the maximum lab time that may pass before the next call of processInput().
    Duration patience() const;
    /// Returns the error of a rejected script line, with its location, or success.
    const Status& outcome() const { return m_outcome; }

    static std::string help(bool isCluster);

private:
    /// Executes one command and returns the response to print. Error messages are complete sentences.
    Result<std::string> obey(lab::Session& session, const std::string& line);
    /// Restarts the current step or, if `solve` is true, plays its solution.
    Result<std::string> repeat(const lab::Session& session, bool solve);
    /// Prints the charts of the current step, or of the latest earlier step that has any.
    Result<std::string> chart(lab::Session& session);
    /// Delays the next command by a duration of lab time, such as "30s".
    Result<std::string> wait(lab::Session& session, const std::string& span);
    bool isSimulated() const;
    /// Returns true while the previous command is still running, so that the next line must wait.
    bool isBusy() const;

    lab::Pilot& m_pilot;
    TypedLines m_lines;
    Status m_outcome;
    Time m_waitsUntil = zeroTime;
    bool m_left = false;
};

} // namespace halab::app
