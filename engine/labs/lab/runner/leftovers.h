#pragma once

// Finds faults that the student caused although no step asked for them, such as a stopped node or a cut link. They can
// break this step or a later one, and the messages of the checks cannot account for them.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <functional>
#include <vector>

namespace halab::lab {

/// Returns true if the exercise asked for the command that the event reports.
using IsExpectedCommand = std::function<bool(const Event& command)>;

/// Returns the active faults that the student caused without being asked to. Each comes with the command that repairs
/// it. Node faults are listed before link faults.
std::vector<Obstacle> findLeftoverFaults(const Evidence& evidence, const IsExpectedCommand& isExpected);

/// Describes the unavailable `node` as a problem that blocks the current step. The result includes the command that
/// brings the node back.
Obstacle nodeDownObstacle(const std::string& node, const Evidence& evidence);

} // namespace halab::lab
