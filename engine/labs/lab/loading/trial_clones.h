#pragma once

// Adds the nodes that exist only in a scripted trial. The loader validates the trial against them, and the trial runs
// them.

#include "exercise/scripted_trial.h"

namespace halab::lab {

/// Returns `exercise` with a stopped node for each of the trial's `clones`. Skips a clone whose name is taken or whose
/// original does not exist.
Exercise withTrialClones(Exercise exercise, const ScriptedTrial& trial);

} // namespace halab::lab
