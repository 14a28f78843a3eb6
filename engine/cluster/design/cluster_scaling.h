#pragma once

// Adds nodes to and removes nodes from the specs of a cluster, and updates the files and flags of the other nodes. The
// formatting of their files is preserved.

#include "base/result.h"
#include "exercise/exercise.h"

#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// Returns a new node that is configured like the existing ones of its kind, or like the workshop's if there are none.
/// Its name differs from those of `nodes` and from `reservedNames`.
NodeSpec makeAdditionalNode(
    const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& reservedNames);

/// Returns `nodes` with `node` added. Nodes that scrape, send alerts to or peer with other nodes of its kind are
/// configured to do the same with the new node. A new receiver gets a route. Returns an error with the line if a file
/// cannot be edited.
Result<std::vector<NodeSpec>> withNodeAdded(std::vector<NodeSpec> nodes, NodeSpec node);

/// Returns `nodes` without the named node, which is also removed from all scrape, Alertmanager and peer lists.
Result<std::vector<NodeSpec>> withNodeRemoved(std::vector<NodeSpec> nodes, const std::string& name);

} // namespace halab::lab
