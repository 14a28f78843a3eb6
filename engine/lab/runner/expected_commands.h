#pragma once

// Determines whether a step expects a command that was performed, by comparing it with the step's solution.

#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns true if the step's solution includes the command that the event `command` reports. Returns false if that
/// event is no longer in the log.
bool isInSolution(const Step& step, EventId command, const Evidence& evidence);

/// Like isInSolution(), but also accepts the actions of the step's button, the event that starts its clock, and a kill
/// in place of a stop.
bool isAcceptedByStep(const Step& step, const Event& command, const Evidence& evidence);

/// Returns true if `event` undoes `earlier`: the node runs again, the link is restored, or the silence has expired.
bool undoesCommand(const Event& event, const Event& earlier);

} // namespace halab::lab
