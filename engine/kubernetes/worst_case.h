#pragma once

// Computes the worst-case pod placement for `halab check` and the drill. The cluster's nodes are unknown, so the model
// makes three assumptions. There are enough nodes. Apart from hostname and zone, the nodes have every label that a pod
// requires. All nodes but one may be cordoned.

#include "kubernetes/pod.h"

#include <string>
#include <vector>

namespace halab::k8s {

struct PodPlacement {
    std::string node, zone; ///< The zone is empty if no rule depends on it.
    bool isNodePinned = false, isZonePinned = false; ///< The pod's rules allow only this node, or only this zone.
    bool isPending = false; ///< The pod cannot be scheduled. `node` is where it would run without the other pods.
};

/// Places the pods in order, each as close to the earlier ones as its required rules allow.
std::vector<PodPlacement> placeTogether(std::vector<Pod> pods);

/// Returns whether the required rules allow all of the pods on one node.
bool canShareNode(std::vector<Pod> pods);

} // namespace halab::k8s
