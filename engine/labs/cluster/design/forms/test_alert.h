#pragma once

// Shows the message that a design's receiver would get, by a simulation.

#include "cluster/design/forms/design_form.h"

#include <string>

namespace halab::lab {

/// Sends an alert for `receiver` to one simulated Alertmanager of the design, and returns the message that its mock
/// gets: the title, an empty line, and the body. The running lab is not affected.
Result<std::string> simulateTestAlert(const ClusterDesign& design, const std::string& receiver);

} // namespace halab::lab
