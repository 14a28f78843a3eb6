#pragma once

// Evaluates who gets which alert of a design, with the rules and the label that an export adds.

#include "cluster/design/document.h"
#include "export/review/alert_routing.h"

namespace halab::convert {

/// An Alertmanager that would refuse its file has no rows.
exports::AlertRouting evaluateRouting(const lab::ClusterDesign& design);

} // namespace halab::convert
