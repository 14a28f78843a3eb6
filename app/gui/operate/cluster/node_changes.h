#pragma once

// Translates a change to the user's files into updates for the nodes that are already running.

#include "cluster/nodes/faults.h"
#include "convert/cluster.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// A change to one file of a node, or to its flags.
struct NodeChange {
    std::string node;
    /// The changed file's path, old text and new text. All three are empty if the change is to the node's flags.
    std::string file, before, after;
    lab::FlagValues flags;
};

/// Returns the changes to each node's files and flags between two versions of a cluster. Nodes and files that exist in
/// only one version are ignored.
Result<std::vector<NodeChange>> changesBetween(const convert::ClusterFiles& before, const convert::ClusterFiles& after);
std::vector<NodeChange> changesBetween(
    const std::vector<lab::NodeSpec>& before, const std::vector<lab::NodeSpec>& after);

/// Returns the commands that apply `change` and then reload or restart the node.
std::vector<lab::LabCommand> commandsFor(const NodeChange& change);

} // namespace halab::app
