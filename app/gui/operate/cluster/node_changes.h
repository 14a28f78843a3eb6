#pragma once

// Translates a change to the user's files into updates for the nodes that are already running.

#include "analysis/cluster/cluster.h"
#include "cluster/nodes/faults.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// A change to one file of a node, or to its flags.
struct NodeChange {
    std::string node;
    std::string file, before, after; ///< the path and the old and new text; all empty for a change of flags
    lab::FlagValues flags;
};

/// Compares the files and flags of each node. Nodes that exist in only one version are ignored.
Result<std::vector<NodeChange>> changesBetween(const deploy::ClusterFiles& before, const deploy::ClusterFiles& after);
std::vector<NodeChange> changesBetween(
    const std::vector<lab::NodeSpec>& before, const std::vector<lab::NodeSpec>& after);

/// Returns the commands that apply `change` and then reload or restart the node.
std::vector<lab::LabCommand> commandsFor(const NodeChange& change);

/// Applies the diff from `before` to `after` to `current`. Returns std::nullopt if the affected lines have changed or
/// are ambiguous.
std::optional<std::string> applyTextChange(
    const std::string& current, const std::string& before, const std::string& after);

} // namespace halab::app
