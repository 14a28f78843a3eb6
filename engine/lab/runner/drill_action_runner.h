#pragma once

// Runs the action `drill`: a brief drill on a copy of the lab's nodes, with their current files and flags. It works in
// short steps so that the lab and the GUI stay responsive, and writes its findings to the trace.

#include "drill/drill.h"
#include "exercise/exercise.h"
#include "host/host.h"

#include <functional>

namespace halab::lab {

class DrillActionRunner {
public:
    /// Starts the drill, using the clock and the trace of `host`. Calls `done` when it has ended.
    DrillActionRunner(const Exercise& exercise, const DrillWish& request, Host& host, std::function<void()> done);

private:
    void scheduleAdvance();
    void advance();

    drill::Drill m_drill;
    Host& m_host;
    std::function<void()> m_onDone;
    std::size_t m_reportedRuns = 0; ///< The number of drill runs that were complete when progress was last reported.
    Timer m_timer;
};

} // namespace halab::lab
