#pragma once

// Predicts the alerts of a design, before they are routed. Used by design_routing.cpp.

#include "convert/design_routing.h"
#include "deploy/deployment.h"

namespace halab::convert {

/// Fills DesignRouting::targets and DesignRouting::rules, without RoutedAlert::rows. `out` has its rows already.
/// `deployment` needs only one of the replicas that have the same files.
void predictDesignAlerts(const lab::ClusterDesign& design, const deploy::Deployment& deployment, DesignRouting& out);

} // namespace halab::convert
