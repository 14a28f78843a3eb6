#pragma once

// What a change of the user's files means for the nodes that already run with them.

#include "analysis/cluster/cluster.h"
#include "cluster/nodes/faults.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// A file or the flags of one node, before and after.
struct NodeChange {
    std::string node;
    std::string file, before, after; ///< empty `file`: only the flags have changed
    lab::FlagValues flags;
};

/// Nodes that only one of the two has are left out.
Result<std::vector<NodeChange>> changesBetween(const deploy::ClusterFiles& before, const deploy::ClusterFiles& after);
std::vector<NodeChange> changesBetween(
    const std::vector<lab::NodeSpec>& before, const std::vector<lab::NodeSpec>& after);

/// What makes a node run with it.
std::vector<lab::LabCommand> commandsFor(const NodeChange& change);

/// `current` with the change that leads from `before` to `after`; nothing where its lines have become others.
std::optional<std::string> withChange(const std::string& current, const std::string& before, const std::string& after);

} // namespace halab::app
