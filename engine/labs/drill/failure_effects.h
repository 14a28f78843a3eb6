#pragma once

// Computes the effects of failures on a cluster: which nodes are down and which links are cut.

#include "drill/failure.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::drill {

using DrillNodeNames = std::vector<std::string>;

/// Returns the names of the started nodes of this kind, in cluster order.
DrillNodeNames nodesOf(const DrillCluster& cluster, lab::NodeKind kind);
/// Returns the names of the started nodes on a machine or, if `isZone`, in a zone.
DrillNodeNames nodesAt(const DrillCluster& cluster, bool isZone, const std::string& machineOrZone);
/// Returns the node with this name, or nullptr.
const lab::NodeSpec* nodeNamed(const DrillCluster& cluster, const std::string& name);

/// Returns true if `failures` restart every Prometheus, together or in turn.
bool restartsEveryPrometheus(const DrillCluster& cluster, const std::vector<DrillFailure>& failures);

/// The nodes and links that a set of simultaneous failures affects.
struct FailureEffects {
    FailureEffects(const DrillCluster& cluster, const std::vector<DrillFailure>& failures);

    std::set<std::string> interrupted; ///< Nodes that are down at any time, including those that only restart.
    /// The nodes that stay down until the injected failures end. This is a subset of `interrupted`.
    std::set<std::string> down;
    /// The nodes that the failures kill without a chance to save their state. A subset of `down`.
    std::set<std::string> killed;
    std::set<std::string> failingReceivers; ///< Receivers that respond with an error.
    /// The network links that the failures cut. Each link is a pair of node names in sorted order.
    std::set<std::pair<std::string, std::string>> cutLinks;

    bool isCut(const std::string& node, const std::string& other) const
    {
        return cutLinks.contains(std::minmax(node, other));
    }
    /// Returns true if one of the cut links is between two Alertmanagers.
    bool cutsGossip(const DrillCluster& cluster) const;
    /// Returns true if the injected failures neither interrupt one of the two nodes nor cut the link between them.
    bool stayConnected(const std::string& node, const std::string& other) const
    {
        return !interrupted.contains(node) && !interrupted.contains(other) && !isCut(node, other);
    }
};

} // namespace halab::drill
