#pragma once

// Emulates the target discovery that prometheus-operator configures, for the Prometheus and Alertmanager pods of a
// deployment. Source: prometheus-operator, pkg/prometheus/promcfg.go.

#include "deploy/sources/kubernetes/cluster_context.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// Returns the endpoints at which a ServiceMonitor or PodMonitor finds servers, or std::nullopt if the files do not
/// show them.
std::optional<std::vector<MonitorEndpoint>> findMonitorEndpoints(const ClusterContext& site, const Manifest& monitor);

/// Returns why an `alerting.alertmanagers` entry of `prometheus` finds no pod, or an empty string if it may find one.
std::string findDiscoveryProblem(const ClusterContext& site, const Manifest& prometheus, const yaml::Node& entry);

} // namespace halab::deploy::kubernetes
