#pragma once

// Limits what LabSession hands to the views while an incident is open. They get only what an operator of real servers
// has, so no view needs to know what would give the cause away.

#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns true for log lines, the guide's own events, and commands that the student has given or asked for.
bool isRealEvidence(const Event& event);

/// Replaces the nodes and links of `snapshot` with the plan of the system, and the faults that the student has caused.
/// A process that was down from the start shows its state once the student has inspected its node.
void reduceToPlan(Snapshot& snapshot, const Evidence& evidence);

} // namespace halab::lab
