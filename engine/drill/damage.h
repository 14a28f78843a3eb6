#pragma once

// What failures do to a cluster: which nodes are away, and which links are cut.

#include "drill/failure.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::lab::drill {

using Names = std::vector<std::string>;

/// Of those that run, in the order of the cluster.
Names nodesOf(const Cluster& cluster, NodeKind kind);
Names nodesAt(const Cluster& cluster, bool isZone, const std::string& place);
/// Null where the cluster has none of that name.
const NodeSpec* nodeNamed(const Cluster& cluster, const std::string& name);

struct Damage {
    Damage(const Cluster& cluster, const std::vector<Failure>& failures);

    std::set<std::string> away; ///< for some time, or until the end
    std::set<std::string> gone; ///< of these: until the end
    std::set<std::string> killed; ///< of these: without saving
    std::set<std::string> refusing; ///< receivers
    std::set<std::pair<std::string, std::string>> cut; ///< the lesser name first

    bool isCut(const std::string& one, const std::string& other) const { return cut.contains(std::minmax(one, other)); }
    /// Both are there all the time, and so is their link.
    bool joins(const std::string& one, const std::string& other) const
    {
        return !away.contains(one) && !away.contains(other) && !isCut(one, other);
    }
};

} // namespace halab::lab::drill
