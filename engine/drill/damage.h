#pragma once

// Computes the effects of failures on a cluster: which nodes are down and which links are cut.

#include "drill/failure.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::lab::drill {

using Names = std::vector<std::string>;

/// Returns the names of the started nodes of this kind, in cluster order.
Names nodesOf(const Cluster& cluster, NodeKind kind);
/// Returns the names of the started nodes on a machine or, if `isZone`, in a zone.
Names nodesAt(const Cluster& cluster, bool isZone, const std::string& place);
/// Returns the node with this name, or nullptr.
const NodeSpec* nodeNamed(const Cluster& cluster, const std::string& name);

/// The nodes and links that a set of simultaneous failures affects.
struct Damage {
    Damage(const Cluster& cluster, const std::vector<Failure>& failures);

    std::set<std::string> away; ///< Nodes that are down at any time, including those that only restart.
    std::set<std::string> gone; ///< The subset of `interrupted` that stays down until the failures end.
    std::set<std::string> killed; ///< The subset of `down` that had no chance to save its state.
    std::set<std::string> refusing; ///< Receivers that respond with an error.
    std::set<std::pair<std::string, std::string>> cut; ///< Pairs of node names, the smaller name first.

    bool isCut(const std::string& one, const std::string& other) const { return cut.contains(std::minmax(one, other)); }
    /// Returns true if both nodes and the link between them stay up throughout.
    bool joins(const std::string& one, const std::string& other) const
    {
        return !away.contains(one) && !away.contains(other) && !isCut(one, other);
    }
};

} // namespace halab::lab::drill
