#pragma once

// Computes the worst-case pod placement in a cluster whose nodes are unknown, for `halab check` and the drill. Assumes
// that there are enough nodes, that they have any other labels that a pod requires, and that all but one may be
// cordoned.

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
