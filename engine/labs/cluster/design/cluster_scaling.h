#pragma once

// Adds nodes to and removes nodes from the specs of a cluster, and updates the files and flags of the other nodes. The
// formatting of their files is preserved.

#include "base/result.h"
#include "exercise/exercise.h"

#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// Returns a new node of this kind, modelled on the last existing node of the kind. If there is no such node, the
/// workshop's default node is used. The new name differs from all names in `nodes` and `reservedNames`.
NodeSpec makeAdditionalNode(
    const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& reservedNames);

/// Returns a copy of `model`, which is one of `nodes`, with a name, ports and replica labels of its own.
NodeSpec makeReplica(
    const std::vector<NodeSpec>& nodes, const NodeSpec& model, const std::set<std::string>& reservedNames);
/// Returns a default node that refers to no other node.
NodeSpec makeUnlinkedNode(
    const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& reservedNames);

/// Returns `nodes` with `replica` added to each scrape, Alertmanager and peer list that has the node `original`.
Result<std::vector<NodeSpec>> withReplicaAdded(
    std::vector<NodeSpec> nodes, const NodeSpec& replica, const std::string& original);
/// Returns `nodes` with `node` added and connected. The new node joins the scrape, Alertmanager and peer lists that
/// contain other nodes of its kind. A new receiver gets a route. Returns an error with the line if a file cannot be
/// edited.
Result<std::vector<NodeSpec>> withNodeAdded(std::vector<NodeSpec> nodes, NodeSpec node);

/// Returns `nodes` without the named node, which is also removed from all scrape, Alertmanager and peer lists.
Result<std::vector<NodeSpec>> withNodeRemoved(std::vector<NodeSpec> nodes, const std::string& name);

/// Returns `nodes` with the node `name` of `nodesAtRemoval`, whose configuration is adapted to the nodes that were
/// added or removed since.
Result<std::vector<NodeSpec>> withNodeRestored(
    std::vector<NodeSpec> nodes, const std::vector<NodeSpec>& nodesAtRemoval, const std::string& name);

} // namespace halab::lab
