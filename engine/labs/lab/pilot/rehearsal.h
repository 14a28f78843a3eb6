#pragma once

// Decides how to restart a step. A mistake in an earlier step, such as a node left stopped or a premature notification,
// can make the current step impossible to pass. Restoring the step's original start would repeat that dead end, so the
// lab first rehearses the step in a hidden run.

#include "lab/journal/step_restart.h"

namespace halab::lab {

/// Chooses how to restart the current step. Returns ExactReplay if the state at the step's start can be restored and
/// the step's solution passes from there. Otherwise returns FromOwnEdits if the step passes with the student's earlier
/// edits, and else FromSolutions. Does not change `run`.
journal::StepRestartMode choosePassableStart(
    journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress = {});

/// Returns the notice that the lab has replayed the finished steps. The student sees it if a step of a simulated lab
/// could not be restarted from its original state.
std::string stepsReplayedNotice();

/// Returns true if the student changed files or flags in the finished steps. Replaying the lab's solutions would
/// discard these edits.
bool hasEarlierEdits(const journal::JournaledSession& run);

/// Returns the warning that a restart replaces the student's edits with the lab's solution.
std::string editsReplacedWarning();

} // namespace halab::lab
