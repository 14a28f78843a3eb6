#pragma once

// What a student types while `halab run` waits: verbs on nodes, answers, hints. Everything else
// is done from outside, with curl and amtool on the published ports.

#include "lab/pilot/pilot.h"

#include <string>

namespace halab::app {

class LabConsole {
public:
    /// `pilot` has a run whenever this is called.
    explicit LabConsole(lab::Pilot& pilot) : m_pilot(pilot) {}

    /// Reads what has been typed so far, without waiting, and does it. False when the student leaves, or when the current
    /// step has to begin again.
    bool attend();

    /// Does one line and returns what to say to it.
    std::string obey(lab::Session& session, const std::string& line);

    static std::string help(bool isCluster);

private:
    std::string repeat(const lab::Session& session, bool solve);

    lab::Pilot& m_pilot;
    bool m_open = true; ///< standard input may still say something
    bool m_left = false;
    std::string m_typed;
};

} // namespace halab::app
