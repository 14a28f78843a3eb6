#pragma once

// Runs the action `drill`: a brief drill on a copy of the lab's nodes, with their current files and flags. It works in
// short steps so that the lab and the GUI stay responsive, and writes its findings to the trace.

#include "drill/drill.h"
#include "exercise/exercise.h"
#include "host/host.h"
#include "lab/runner/scripted_trial_run.h"

#include <deque>
#include <functional>

namespace halab::lab {

/// What is needed to replay one trial. Exactly one of `scenario` and `scriptedLab` is set.
struct TrialReplay {
    drill::DrillFinding finding; ///< For a passed trial, it only describes the run.
    std::shared_ptr<const drill::Scenario> scenario = {};
    std::shared_ptr<const Exercise> scriptedLab = {}; ///< See makeTrialExercise().
};

/// The runs of a finished drill, which the student can watch.
struct DrillTrials {
    EventId ended = 0; ///< The event that ended the drill.
    std::vector<TrialReplay> runs;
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
    void advanceFailureDrill();
    void advanceScriptedTrial();
    void addTrial(const std::string& title, const std::string& finding, TrialReplay replay);
    void finish();

    std::unique_ptr<drill::Drill> m_drill; ///< nullptr once it has ended, or if all trials are scripted.
    /// The scripted trials that have not ended, each with its lab.
    std::deque<std::pair<std::shared_ptr<const ScriptedTrial>, Exercise>> m_scriptedLabs;
    std::unique_ptr<ScriptedTrialRun> m_scriptedRun; ///< The run of the first of them.
    std::vector<TrialReplay> m_replays;
    std::size_t m_runsDone = 0, m_failedCount = 0;
    std::string m_drillProblem; ///< The headline of the drill's report, unless it found nothing.
    std::string m_failureSummary; ///< How many trials lost an alert, and how many duplicated one. May be empty.
    Host& m_host;
    std::function<void()> m_onDone;
    std::shared_ptr<const DrillTrials> m_trials;
    Timer m_timer;
};

} // namespace halab::lab
