#pragma once

// A command to the Runner, other than evaluating its checks. These commands, the trace and the Evidence values fully
// determine the guide, so a run can be graded again from them (recording/regrader.h).

#include "lab/saved_run.h"

#include <cstddef>

namespace halab::lab {

struct RunnerCommand {
    enum class Kind {
        ShowHint, ///< Reveals a hint. `number` is the index of the hint in the current step.
        Skip,
        Solve, ///< The lab starts to solve the current step.
        Replay, ///< The lab replays the current step to resume a saved run.
        EndSolving,
        /// Restores a step's points from a saved run. `number` is the step's index, and `saved` holds the points
        /// earned.
        RestorePoints,
        RestoreHintCost, ///< Restores the cost of the hints taken in a saved run. `number` is that cost in points.
        Play, ///< The current step's scripted `play` actions start. The step's button triggers them.
        WithholdPoints, ///< The step with the index `number` earns no points.
        EndPreparation, ///< The lab has finished the preparation of the current step.
    };

    Kind kind = Kind::ShowHint;
    /// The command's argument: the hint's index for ShowHint, the step's index for RestorePoints, and the cost in
    /// points for RestoreHintCost.
    std::size_t number = 0;
    SavedStep saved = {};
};

} // namespace halab::lab
