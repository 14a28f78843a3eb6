#pragma once

// Applies the edits of exercise/design_edit.h to a design. It changes only specs;
// ClusterEditor applies them to the running nodes.

#include "base/result.h"
#include "cluster/design/document.h"
#include "exercise/design_edit.h"
#include "exercise/exercise.h"

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// Maximum number of nodes in a cluster, because all of them run on one computer.
inline constexpr std::size_t designedNodesMax = 60;

/// What the running cluster adds to the rules for new nodes.
struct DesignConstraints {
    /// The removed nodes. Their hosts still exist, so their names and ports stay reserved.
    std::vector<NodeSpec> formerNodes = {};
    std::set<std::string> hostNames = {};
    std::set<std::string> unavailableMachines = {}; ///< Switched off.
    /// For each removed node, the nodes of the design just before its removal.
    std::map<std::string, std::vector<NodeSpec>> nodesAtRemoval = {};
};

/// Applies any edit except undo and redo. Returns the name of what was added, removed or renamed, or the destination of
/// a move. After an error, `design` may be partly modified and must be discarded.
Result<std::string> applyDesignEdit(
    ClusterDesign& design, const DesignEdit& change, const DesignConstraints& constraints = {});

/// Creates a node whose name and ports differ from those of `knownNodes`, and whose name is not in `reservedNames`.
using NodeFactory =
    std::function<NodeSpec(const std::vector<NodeSpec>& knownNodes, const std::set<std::string>& reservedNames)>;
/// Returns a new node from `factory`, placed on the safest machine if it is a server. Fails if the cluster is full.
Result<NodeSpec> makeNewNode(
    const ClusterDesign& design, const DesignConstraints& constraints, const NodeFactory& factory);

/// The difference between two designs, for undo and redo. Files that are the same in both are not stored.
class DesignChange {
public:
    DesignChange(ClusterDesign before, ClusterDesign after);

    DesignChange reversed() const { return {m_after, m_before}; }
    /// Returns `current` with this change.
    ClusterDesign applyTo(ClusterDesign current) const;

private:
    ClusterDesign m_before, m_after;
};

/// Returns the nodes of both designs that need a restart, because a reload does not apply their change.
std::set<std::string> findNodesToRestart(const std::vector<NodeSpec>& before, const std::vector<NodeSpec>& after);

} // namespace halab::lab
