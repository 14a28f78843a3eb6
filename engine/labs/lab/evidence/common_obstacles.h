#pragma once

// Detects common mistakes that can block a step in any exercise, so that labs need not describe them: a configuration
// that fails to load, a flag that needs a restart, and an unintended silence. Detection uses only the trace.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <vector>

namespace halab::lab {

/// Finds changes by the student that did not take effect. Reports an edited file that failed to load, and changed flags
/// that got a reload instead of a restart. Returns at most one obstacle per node.
std::vector<Obstacle> findUnappliedChanges(const Evidence& evidence);

/// Finds silences that may block the student's progress. Returns an Obstacle for each unexpired silence that has
/// recently suppressed a notification. Ignores alert groups that the exercise itself silences.
std::vector<Obstacle> findUnintendedSilences(const Evidence& evidence);

} // namespace halab::lab
