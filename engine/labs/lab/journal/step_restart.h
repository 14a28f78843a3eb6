#pragma once

// Restarts the current step of an exercise. Nodes, files, silences and alerts return to their state at the start of the
// step. The student's actions and answers in that step are discarded. Hints stay shown and charged, and finished steps
// keep their points. The LessonController replaces the run to do this.

#include "lab/journal/replay.h"

#include <optional>

namespace halab::lab::journal {

/// How the state at the start of a step is restored.
enum class StepRestartMode {
    /// Restores the start of the step by replaying the run's recorded inputs (its journal) exactly. A lab that runs in
    /// real time uses FromOwnEdits instead.
    ExactReplay,
    FromSolutions, ///< Reaches the start of the step by running the lab's built-in solutions for all earlier steps.
    FromOwnEdits, ///< Like FromSolutions, but with the student's changes to files and flags.
    UndoLastMove, ///< Restarts a challenge and repeats all of the student's moves except the last.
};

/// Describes how to bring a new run to the start of the current step. Stays valid after the old run is destroyed.
struct StepRestartPlan {
    /// The recorded inputs from before the step, which the new run replays. Also holds the options for opening that run
    /// (see replayOptions()).
    Journal journal;
    /// The position up to which `journal` is replayed. If std::nullopt, the lab instead applies its own solutions to
    /// the finished steps (Session::isResuming).
    std::optional<JournalPosition> until;
    /// Indexes of the hints that the student had already revealed in this step. They are shown again after the restart.
    std::vector<int> hints;
    std::vector<JournalEntry> inputs = {}; ///< The student's inputs to repeat once the step has started again.
};

/// Returns the student's changes to files and flags in the current step if it is a repair, for StepRestartPlan::inputs.
/// In other steps, such a change may be the mistake that a restart has to undo.
std::vector<JournalEntry> currentRepairEdits(const JournaledSession& run);

/// Returns the plan for restarting the current step, or an error if no step is in progress.
Result<StepRestartPlan> planStepRestart(JournaledSession& run, StepRestartMode mode = StepRestartMode::ExactReplay);

/// Returns the plan for reaching the start of the zero-based `step` with the lab's own solutions. That discards all
/// inputs of the run, also those of earlier steps.
Result<StepRestartPlan> planReturnToStep(JournaledSession& run, int step);

/// Advances the newly opened `run` to the start of the exercise step that `plan` restarts. For a real-time run, returns
/// immediately; the run reaches the step later.
Status applyStepRestart(
    JournaledSession& run, const StepRestartPlan& plan, const ReplayProgressCallback& onProgress = {});

/// Returns true if restarting the current step could make a difference. That is the case if an input in this step may
/// have changed the cluster, or if a check has failed permanently.
bool isCurrentStepDirty(const JournaledSession& run);

} // namespace halab::lab::journal
