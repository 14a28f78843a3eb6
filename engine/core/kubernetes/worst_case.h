#pragma once

// Computes the worst-case pod placement for `halab check` and the drill. The cluster's nodes are unknown, so the model
// makes three assumptions. There are enough nodes. Apart from hostname and zone, the nodes have every label that a pod
// requires. All nodes but one may be cordoned.

#include "kubernetes/pod.h"

#include <string>
#include <vector>

namespace halab::k8s {

struct PodPlacement {
    /// The Kubernetes node and zone chosen for the pod. The zone is empty if no scheduling rule depends on it.
    std::string node, zone;
    /// Whether the pod's scheduling rules allow only the chosen Kubernetes node, and whether they allow only the chosen
    /// zone.
    bool isNodePinned = false, isZonePinned = false;
    /// True if the pod cannot be scheduled. In that case `node` is the Kubernetes node on which the pod would run if
    /// the other pods did not exist.
    bool isPending = false;
};

/// Computes the worst placement for availability. Places the pods in order, each as close to the earlier pods (same
/// node or zone) as its hard scheduling constraints allow.
std::vector<PodPlacement> placeTogether(std::vector<Pod> pods);

/// Returns whether the pods' hard scheduling constraints allow all of them to run on the same Kubernetes node.
bool canShareNode(std::vector<Pod> pods);

} // namespace halab::k8s
