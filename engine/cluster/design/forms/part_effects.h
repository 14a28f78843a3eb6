#pragma once

// Tells which rules reach which receivers, by asking the Alertmanager's routing tree and a simulation.

#include "cluster/design/forms/design_form.h"

#include <string>

namespace halab::lab {

/// Returns a sentence that names the receivers of a rule, or the rules that reach a receiver. Returns an empty string
/// for other parts. Only the labels in the rules count, because those of the series are not known.
std::string describePartEffect(const ClusterDesign& design, const DesignPart& part);

/// Sends an alert for `receiver` to one simulated Alertmanager of the design, and returns the message that its stand-in
/// gets: the title, an empty line, and the body. The running lab is not affected.
Result<std::string> simulateTestAlert(const ClusterDesign& design, const std::string& receiver);

} // namespace halab::lab
