#pragma once

// Completes a patch with its rollout: the steps of the platform, those that all platforms share, and the files that
// keep them with the owner.

#include "pairing/platform.h"

namespace halab::pairing {

/// Sets PairResult::rollout, and adds or updates pair.sh. Fails if a step could do harm.
Status addRollout(PairPlatform& platform);
/// Returns the platform's steps for an undo, with paths that start at PairOptions::folder.
std::vector<RolloutStep> describeUndoSteps(PairPlatform& platform);
/// Returns the action that runs amtool for the first Alertmanager.
action::RunAmtool makeAmtoolAction(const PairPlatform& platform, action::Words arguments);

} // namespace halab::pairing
