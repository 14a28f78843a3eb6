#pragma once

#include "exercise/exercise.h"
#include "lab/session.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class Fleet;
class SessionView;

/// Edits the nodes, machines and zones of a running cluster, with undo. Used by LabSession. Also keeps each node's
/// baseline configuration, to detect the student's edits.
class ClusterEditor {
public:
    /// Creates an editor for the running cluster of `exercise`. All arguments must outlive the editor.
    ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view);

    /// Adds and starts a node, and returns its name.
    Result<std::string> addNode(NodeKind kind, Actor by);
    Status removeNode(const std::string& node, Actor by);
    /// Undoes removeNode().
    Status restoreNode(const std::string& node, Actor by);
    /// Applies or undoes a change to the machines and zones.
    Result<std::string> redesign(const SiteEdit& change, Actor by);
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
        bool wasUp = false;
        std::vector<NodeSpec> before, after;
    };

    /// A copy of the cluster's machines, zones and node placements, taken before an edit so that the edit can be
    /// undone.
    struct LayoutSnapshot {
        Site site;
        std::string title;
        /// Maps each node's name to its machine, and to whether another node of the same kind may run on that machine.
        std::map<std::string, std::pair<std::string, bool>> placements = {};
    };

    /// Returns an error unless this is the user's own cluster. The nodes of an exercise are fixed.
    Status requireEditableCluster() const;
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
    /// The layout of machines and zones before each edit, for undo. The newest entry is last.
    std::vector<LayoutSnapshot> m_layoutUndoStack;
    /// The specs of removed nodes, by node name. Kept alive because the Fleet still refers to them.
    std::map<std::string, NodeSpec> m_removedSpecs;
};

} // namespace halab::lab
