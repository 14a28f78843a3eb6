#pragma once

// What can spoil a step of any exercise, so that no lab has to write it down: a file that a node cannot read, a flag
// that waits for a restart, a silence that nobody asked for. Each is read from the trace alone.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <vector>

namespace halab::lab {

/// Of files and flags that the student has changed: the nodes that do not run with them although they were asked to.
std::vector<Obstacle> unusedChanges(const Evidence& evidence);

/// Silences that have kept an Alertmanager from notifying, about something that the exercise never silences.
std::vector<Obstacle> unwantedSilences(const Evidence& evidence);

} // namespace halab::lab
