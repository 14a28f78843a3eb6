#pragma once

// Plans how the Resumer repeats the finished steps of a saved run. Each step performs its solution, but with the
// student's edits, reloads and restarts in place of the solution's. An edit is written only just before the load that
// first used it, so that no action of a solution loads a draft. Drafts are written after the last step.

#include "exercise/action.h"
#include "exercise/exercise.h"
#include "lab/saved_run.h"

#include <span>
#include <vector>

namespace halab::lab {

/// Returns true if `action` changes a file or a flag.
bool isEditAction(const Action& action);

/// Returns true if the replay of the last of `steps` leaves out the edits of its solution.
bool replaysOwnEdits(std::span<const SavedStep> steps);

/// Returns the actions for each of `steps`, which are the first steps of `exercise`. See SavedRun::editsIncludeLoads.
std::vector<std::vector<Action>> planReplay(
    const Exercise& exercise, std::span<const SavedStep> steps, bool editsIncludeLoads);

} // namespace halab::lab
