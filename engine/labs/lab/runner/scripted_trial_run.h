#pragma once

// Runs a ScriptedTrial for DrillActionRunner. The trial is the only step of a simulated copy of the student's lab.

#include "exercise/scripted_trial.h"
#include "lab/runner/long_outages.h"
#include "lab/session.h"

#include <memory>
#include <optional>

namespace halab::lab {

struct ScriptedTrialResult {
    std::string finding; ///< Why the trial failed, or empty if it passed.
    Duration actionsStart{}, end{}; ///< Relative to the start of the copy.
    std::vector<Action> chosenActions = {}; ///< Those of a trial with ScriptedTrial::outages, for its replay.
};

/// Returns a copy of `exercise`, with its current files and flags, whose only step is `trial`.
Exercise makeTrialExercise(const Exercise& exercise, const ScriptedTrial& trial);

class ScriptedTrialRun {
public:
    /// Starts a lab from makeTrialExercise(). `outages` is that of its trial.
    ScriptedTrialRun(const Exercise& exercise, const std::optional<PagerPromises>& outages);

    /// Simulates a short slice of lab time. Returns std::nullopt until the trial has passed or failed.
    std::optional<ScriptedTrialResult> advance();

private:
    std::string describeFailedCheck() const;

    Result<std::unique_ptr<Session>> m_session;
    std::optional<LongOutages> m_outages;
    std::optional<Duration> m_actionsStart;
};

} // namespace halab::lab
