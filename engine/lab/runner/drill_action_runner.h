#pragma once

// Runs the action `drill`: a brief drill on a copy of the lab's nodes, with their current files and flags. It works in
// short steps so that the lab and the GUI stay responsive, and writes its findings to the trace.

#include "drill/drill.h"
#include "exercise/exercise.h"
#include "host/host.h"

#include <functional>

namespace halab::lab {

/// The runs of a finished drill, which the student can watch.
struct DrillTrials {
    EventId ended = 0; ///< The event that ended the drill.
    std::shared_ptr<const drill::Scenario> scenario;
    std::vector<drill::DrillFinding> runs; ///< One for each trial. For a passed trial, it only describes the run.
};

class DrillActionRunner {
public:
    /// Starts the drill, using the clock and the trace of `host`. Calls `done` when it has ended.
    DrillActionRunner(const Exercise& exercise, const DrillWish& request, Host& host, std::function<void()> done);

    /// Returns the trials, or nullptr until the drill has ended.
    const std::shared_ptr<const DrillTrials>& trials() const { return m_trials; }

private:
    void scheduleAdvance();
    void advance();

    drill::Drill m_drill;
    Host& m_host;
    std::function<void()> m_onDone;
    std::size_t m_reportedRuns = 0; ///< The number of drill runs that were complete when progress was last reported.
    std::shared_ptr<const DrillTrials> m_trials;
    Timer m_timer;
};

} // namespace halab::lab
