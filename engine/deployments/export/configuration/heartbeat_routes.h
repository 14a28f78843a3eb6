#pragma once

// Finds the routes of an alertmanager.yml that are meant for a heartbeat, by sending the deployment's alerts through
// them. An export keeps their intervals, and adds a route only if there is none.

#include "export/plan.h"

#include <set>
#include <string>

namespace halab::exports {

struct HeartbeatRouting {
    /// True if the user's routes take care of the heartbeat alert. For a heartbeat that the export adds, this
    /// requires that it notifies nobody on a route of ordinary alerts.
    bool hasOwnRoute = false;
    /// None of its receivers has an integration, as with the defaults of kube-prometheus-stack.
    bool isDiscarded = false;
    std::set<std::string> receivers = {}; ///< The receivers that get nothing but the heartbeat.
    std::set<deploy::YamlPath> routes = {}; ///< The routes that only heartbeats enter.
};

/// Routes the alerts of `sender`, and `heartbeatAlert` even if it has no such rule, through an alertmanager.yml.
HeartbeatRouting findHeartbeatRouting(
    const yaml::Node& configuration, const deploy::PrometheusSetup& sender, const std::string& heartbeatAlert);

/// Returns the setup of the first Prometheus of the input, or an empty one.
const deploy::PrometheusSetup& firstPrometheusSetup(const ExportPlan& plan);

} // namespace halab::exports
