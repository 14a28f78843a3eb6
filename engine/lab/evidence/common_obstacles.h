#pragma once

// Detects common mistakes that can block a step in any exercise, so that labs need not describe them: a configuration
// that fails to load, a flag that needs a restart, and an unintended silence. Detection uses only the trace.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <vector>

namespace halab::lab {

/// Returns an obstacle for each node on which the student's file or flag change has not taken effect, despite a reload
/// or start.
std::vector<Obstacle> findUnappliedChanges(const Evidence& evidence);

/// Returns an obstacle for each silence that suppressed a notification which the exercise never silences.
std::vector<Obstacle> findUnintendedSilences(const Evidence& evidence);

} // namespace halab::lab
