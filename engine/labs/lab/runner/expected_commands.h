#pragma once

// Determines whether a step expects a command that was performed, by comparing it with the step's solution.

#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns true if a performed command is part of the step's solution. `command` is the id of the command's event.
/// Returns false if that event is no longer in the log.
bool isInSolution(const Step& step, EventId command, const Evidence& evidence);

/// Returns true if the exercise step expects `command`. The command must match the step's solution, an action of the
/// step's button, or the event that starts the step's clock. Killing a node and stopping it count as the same command.
bool isAcceptedByStep(const Step& step, const Event& command, const Evidence& evidence);

/// Returns true if `event` undoes `earlier`: the node runs again, the link is restored, or the silence has expired.
bool undoesCommand(const Event& event, const Event& earlier);

/// Returns the event with which the student has begun `step` again, after taking back the command `anchor` that had
/// started its clock. Returns nullptr if there is none, or if the step's solution has both commands.
const Event* findRepeatedAnchor(const Step& step, EventId anchor, const Evidence& evidence);

/// Returns true if `event` reports something that the student has done. A silence says only that it came by the API.
bool isStudentAction(const Event& event);

} // namespace halab::lab
