#pragma once

// What somebody types while `halab run` waits, or has written into a script: faults, alerts, waits, answers, hints.
// In the simulated world, lab time passes only while a command lasts.

#include "cli/typed_lines.h"
#include "lab/pilot/pilot.h"

#include <string>
#include <utility>

namespace halab::app {

class LabConsole {
public:
    /// `pilot` has a run whenever this is called.
    LabConsole(lab::Pilot& pilot, TypedLines lines)
        : m_pilot(pilot)
        , m_lines(std::move(lines))
    {
    }

    /// Does what has been typed so far; in the simulated world it waits for a line. False when the student leaves, when
    /// the current step has to begin again, and when a script has ended.
    bool attend();
    /// How much lab time may pass at most until attend() is called again.
    Duration patience() const;
    /// The line of a script that was refused, with its place.
    const Status& outcome() const { return m_outcome; }

    static std::string help(bool isCluster);

private:
    /// Does one line and returns what to say to it. Errors are sentences.
    Result<std::string> obey(lab::Session& session, const std::string& line);
    Result<std::string> repeat(const lab::Session& session, bool solve);
    Result<std::string> chart(lab::Session& session);
    Result<std::string> wait(lab::Session& session, const std::string& span);
    bool isSimulated() const;
    /// The next line has to wait.
    bool isBusy() const;

    lab::Pilot& m_pilot;
    TypedLines m_lines;
    Status m_outcome;
    Time m_waitsUntil = zeroTime;
    bool m_left = false;
};

} // namespace halab::app
