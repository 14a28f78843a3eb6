#pragma once

// Emulates the target discovery that prometheus-operator configures, for the Prometheus and Alertmanager pods of a
// deployment. Source: prometheus-operator, pkg/prometheus/promcfg.go.

#include "deploy/sources/kubernetes/cluster_context.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// A container port as service discovery sees it.
struct DiscoveredPort {
    std::string name, container;
    int number = 0;
    bool isSidecar = false;
};

/// A Service in front of a group of servers or, if `name` is empty, the pods themselves.
struct DiscoveredObject {
    const PodGroup* pods = nullptr;
    std::string name, nameSpace;
    k8s::Labels labels;
    std::vector<DiscoveredPort> ports;
};

/// Lists the servers' pods and Services once, for any number of monitors.
class MonitorDiscovery {
public:
    explicit MonitorDiscovery(const ClusterContext& site);

    /// Returns the endpoints at which a ServiceMonitor or PodMonitor finds servers, or std::nullopt if the files do not
    /// show them.
    std::optional<std::vector<MonitorEndpoint>> findEndpoints(const Manifest& monitor) const;

private:
    const ClusterContext& m_site;
    std::vector<DiscoveredObject> m_pods, m_services;
};

/// Returns why an `alerting.alertmanagers` entry of `prometheus` finds no pod, or an empty string if it may find one.
std::string findDiscoveryProblem(const ClusterContext& site, const Manifest& prometheus, const yaml::Node& entry);

} // namespace halab::deploy::kubernetes
