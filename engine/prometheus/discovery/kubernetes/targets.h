#pragma once

// Converts cached Kubernetes objects into the targets of a role. The label names follow Prometheus' documentation.

#include "prometheus/config/discovery_config.h"
#include "prometheus/discovery/kubernetes/objects.h"

#include <set>
#include <string>
#include <vector>

namespace halab::prometheus::kubernetes {

/// The cached objects of a cluster. The kinds that the role does not need are empty.
struct Cluster {
    Objects nodes, namespaces, services, pods, endpoints, endpointSlices, ingresses;
};

struct RoleRules {
    std::string role;
    /// The attach_metadata settings: whether targets get the labels of their node and of their namespace.
    bool attachesNode = false, attachesNamespace = false;
    /// Whether the endpoints and endpointslice roles include init containers, as they do since 3.0. The pod role always
    /// does.
    bool knowsInitContainers = false;
    /// Namespaces whose initial lists are incomplete. Their objects are skipped.
    std::set<std::string> waitingNamespaces{};
};

std::vector<TargetGroup> targetsOf(const Cluster& cluster, const RoleRules& rules);

} // namespace halab::prometheus::kubernetes
