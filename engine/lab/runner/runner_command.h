#pragma once

// A command to the Runner, other than evaluating its checks. These commands, the trace and the Evidence values fully
// determine the guide, so a run can be graded again from them (recording/regrader.h).

#include "lab/saved_run.h"

#include <cstddef>

namespace halab::lab {

struct RunnerCommand {
    enum class Kind {
        ShowHint, ///< `number` is the index of the hint in the current step.
        Skip,
        Solve, ///< The lab starts to solve the current step.
        Replay, ///< The lab replays the current step to resume a saved run.
        EndSolving,
        RestorePoints, ///< `number` is the step, and `saved` holds what it had earned.
        RestoreHintCost, ///< `number` is the points spent on hints in the saved run.
        Play, ///< The actions of the current step's button start.
    };

    Kind kind = Kind::ShowHint;
    /// The command's argument; see Kind.
    std::size_t number = 0;
    SavedStep saved = {};
};

} // namespace halab::lab
