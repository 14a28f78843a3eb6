#pragma once

// The filters of kube-scheduler that keep pods apart. Resources, volumes and taints other than a cordon are not
// modelled. tests/oracle/labs/control_plane_test.cpp compares this with a real scheduler.

#include "kubernetes/pod.h"

#include <map>
#include <string>
#include <vector>

namespace halab::k8s {

inline constexpr char hostnameLabel[] = "kubernetes.io/hostname", zoneLabel[] = "topology.kubernetes.io/zone";

struct KubernetesNode {
    Labels labels;
    bool isCordoned = false;
};

/// The nodes of a cluster, and the pods that are bound to them.
struct ClusterState {
    std::map<std::string, KubernetesNode> nodes = {};
    std::vector<Pod> pods = {};

    /// Adds a node with its hostname label.
    KubernetesNode& addNode(const std::string& name);
    /// Returns whether a new pod may be bound to the node.
    bool canSchedule(const Pod& pod, const std::string& node) const;
    /// Measures how much `pod` should avoid `node`. Counts the pods on the node that match an anti-affinity or spread
    /// rule of `pod`, once per matching rule. Both required and preferred rules count.
    int countAvoidedPods(const Pod& pod, const std::string& node) const;
};

/// Reads the scheduling rules from the `spec` of a pod or of a Prometheus operator resource. Leaves `hostPorts` empty.
SchedulingRules readSchedulingRules(const ManifestField& spec);

} // namespace halab::k8s
