#pragma once

// Converts cached Kubernetes objects into the targets of a role. The label names follow Prometheus' documentation.

#include "prometheus/config/discovery_config.h"
#include "prometheus/discovery/kubernetes/objects.h"

#include <set>
#include <string>
#include <vector>

namespace halab::prometheus::kubernetes {

/// The Kubernetes objects that service discovery has cached, by kind. A cache stays empty if the `role` in
/// kubernetes_sd_configs does not need that kind.
struct WatchedObjects {
    ObjectCache nodes, namespaces, services, pods, endpoints, endpointSlices, ingresses;
};

struct RoleOptions {
    std::string role;
    /// The attach_metadata settings: whether targets get the labels of their node and of their namespace.
    bool attachesNode = false, attachesNamespace = false;
    /// Whether the endpoints and endpointslice roles include init containers, as they do since 3.0. The pod role always
    /// does.
    bool includesInitContainers = false;
    /// The namespaces whose objects have not yet been fully listed from the Kubernetes API. No targets are built for
    /// these namespaces.
    std::set<std::string> unsyncedNamespaces{};
};

std::vector<TargetGroup> buildTargets(const WatchedObjects& cluster, const RoleOptions& options);

} // namespace halab::prometheus::kubernetes
