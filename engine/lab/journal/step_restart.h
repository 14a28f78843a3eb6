#pragma once

// Restarts the current step of an exercise. Nodes, files, silences and alerts return to their state at the start of the
// step. The student's actions and answers in that step are discarded. Hints stay shown and charged, and finished steps
// keep their points. The LessonController replaces the run to do this.

#include "lab/journal/replay.h"

#include <optional>

namespace halab::lab::journal {

/// How the state at the start of a step is restored.
enum class StepRestartMode {
    ExactReplay, ///< Replays the journal event for event. Real-time runs fall back to FromSolutions.
    FromSolutions, ///< Applies the lab's own solutions to the finished steps.
};

/// Describes how to bring a new run to the start of the current step. Stays valid after the old run is destroyed.
struct StepRestartPlan {
    Journal journal; ///< The inputs before the step, and the options for opening the new run (see replayOptions()).
    /// Where the replay stops. If std::nullopt, the lab solves the finished steps itself (Session::isResuming).
    std::optional<JournalPosition> until;
    std::vector<int> hints; ///< Indexes of the hints to show again.
};

/// Returns the plan for restarting the current step, or an error if no step is in progress.
Result<StepRestartPlan> planStepRestart(JournaledSession& run, StepRestartMode mode = StepRestartMode::ExactReplay);

/// Brings a newly opened run to the start of the step. For a real-time run, returns immediately; the run reaches the
/// step later.
Status applyStepRestart(
    JournaledSession& run, const StepRestartPlan& plan, const ReplayProgressCallback& onProgress = {});

/// Returns true if restarting the current step could make a difference. That is the case if an input in this step may
/// have changed the cluster, or if a check has failed permanently.
bool isCurrentStepDirty(const JournaledSession& run);

} // namespace halab::lab::journal
