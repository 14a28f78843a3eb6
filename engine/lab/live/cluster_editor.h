#pragma once

#include "cluster/design/cluster_design.h"
#include "exercise/exercise.h"
#include "lab/session.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Fleet;
class SessionView;

/// Edits the nodes, links, machines and zones of a running cluster, with undo. Used by LabSession. Also keeps each
/// node's baseline configuration, to detect the student's edits.
class ClusterEditor {
public:
    /// Creates an editor for the running cluster of `exercise`. All arguments must outlive the editor.
    ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view);

    /// Adds and starts a node, and returns its name.
    Result<std::string> addNode(NodeKind kind, Actor by);
    Status removeNode(const std::string& node, Actor by);
    /// Undoes removeNode().
    Status restoreNode(const std::string& node, Actor by);
    /// Applies, undoes or redoes an edit. Reloads or restarts the nodes that need it.
    Result<std::string> redesign(const DesignEdit& change, Actor by);
    bool isRemoved(const std::string& node) const { return m_removedSpecs.contains(node); }

    /// Returns a node's current and baseline files and flags.
    NodeSettings settings(const std::string& node) const;
    /// Copies the file or flags that `command` changed into the node's baseline (its unedited settings). The change is
    /// then not displayed as an edit.
    void addToBaseline(const LabCommand& command);

private:
    /// Undo data for adding or removing a node: all node specs before and after the change.
    struct MembershipChange {
        /// The removed node's former index in Exercise::nodes.
        std::size_t nodeIndex = 0;
        std::vector<NodeSpec> before, after;
    };

    /// Returns an error unless this is the user's own cluster. The nodes of an exercise are fixed.
    Status requireEditableCluster() const;
    ClusterDesign currentDesign() const;
    DesignConstraints constraints() const;
    /// Applies the newest change of `from`, and moves its inverse to `to`.
    Status replayChange(std::vector<DesignChange>& from, std::vector<DesignChange>& to, Actor by);
    /// Makes the running cluster match `design`.
    Status applyDesign(const ClusterDesign& design, Actor by);
    /// Removes the nodes that `specs` lacks, and adds the new ones in its order. Returns the new ones' names.
    std::set<std::string> applyMembership(const std::vector<NodeSpec>& specs, Actor by);
    /// Stops a node and keeps its spec. The caller removes it from the exercise.
    Status retireNode(const NodeSpec& node, Actor by);
    /// Reconfigures the existing nodes to match `specs`. Files and flags that the user has not edited still count as
    /// unmodified afterwards.
    Status applyNodeSpecs(const std::vector<NodeSpec>& specs, Actor by);
    /// Returns a removed node's spec, updated for the nodes that were added or removed since.
    Result<NodeSpec> specForRestoredNode(const std::string& node, std::vector<NodeSpec> nodesAtRemoval) const;

    World& m_world;
    Exercise& m_exercise;
    Fleet& m_fleet;
    SessionView& m_view;
    std::vector<NodeSpec> m_baseline; ///< The node specs without the student's edits.
    std::map<std::string, MembershipChange> m_removals;
    /// The node specs before and after each receiver was added, by receiver name. Used to restore the other nodes'
    /// files exactly if the receiver is removed before anything else changes.
    std::map<std::string, MembershipChange> m_receiverAdditions;
    std::vector<DesignChange> m_undoStack, m_redoStack; ///< The change to apply next is last.
    std::set<std::string> m_removedWhileDown; ///< The removed nodes that stay down when they are restored.
    /// The specs of removed nodes, by node name. Kept alive because the Fleet still refers to them.
    std::map<std::string, NodeSpec> m_removedSpecs;
};

} // namespace halab::lab
