#pragma once

// Asks the scheduler about a cluster whose nodes are unknown, for `halab check` and the drill. It assumes that there
// are enough nodes, that they have whatever other labels a pod asks for, and that all but one may be cordoned.

#include "kubernetes/pod.h"

#include <string>
#include <vector>

namespace halab::k8s {

struct PodPlacement {
    std::string node, zone; ///< The zone is empty if no rule depends on it.
    bool isNodePinned = false, isZonePinned = false; ///< The pod's rules allow only this one.
    bool isPending = false; ///< No node is left for it. `node` is where it could run alone.
};

/// Places the pods in order, each as close to the earlier ones as its required rules allow.
std::vector<PodPlacement> placeTogether(std::vector<Pod> pods);

/// Returns whether the required rules allow all of the pods on one node.
bool canShareNode(std::vector<Pod> pods);

} // namespace halab::k8s
