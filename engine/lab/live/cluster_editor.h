#pragma once

#include "exercise/exercise.h"
#include "lab/session.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class Fleet;
class SessionView;

/// Changes the nodes, machines and zones of a running cluster for LabSession, and keeps what is needed to undo that.
/// It also keeps each node's baseline configuration, which the student's edits are compared with.
class ClusterEditor {
public:
    /// All arguments must outlive the editor.
    ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view);

    /// Adds and starts a node, and returns its name.
    Result<std::string> addNode(NodeKind kind, Actor by);
    Status removeNode(const std::string& node, Actor by);
    Status restoreNode(const std::string& node, Actor by);
    Result<std::string> redesign(const Redesign& change, Actor by);
    bool isRemoved(const std::string& node) const { return m_away.contains(node); }

    /// Returns a node's current and baseline files and flags.
    NodeSettings settings(const std::string& node) const;
    /// Makes the file or flags that `command` has changed part of the baseline, so that they don't show as an edit.
    void addToBaseline(const LabCommand& command);

private:
    /// A node that was taken out or added, and the others before and after that.
    struct Removed {
        std::size_t place = 0;
        bool wasUp = false;
        std::vector<NodeSpec> before, after;
    };

    /// The machines and zones before a change; by node, its machine and whether it may share it.
    struct Design {
        Site site;
        std::map<std::string, std::pair<std::string, bool>> seats = {};
    };

    Status checkCluster() const;
    Status rearrange(const std::vector<NodeSpec>& wanted, Actor by);
    Result<NodeSpec> whatItMissed(const std::string& node, std::vector<NodeSpec> past) const;

    World& m_world;
    Exercise& m_exercise;
    Fleet& m_fleet;
    SessionView& m_view;
    std::vector<NodeSpec> m_given; ///< the nodes as the lab's file has them
    std::map<std::string, Removed> m_removed;
    std::map<std::string, Removed> m_added; ///< receivers: the others get their files back as they were
    std::vector<Design> m_designs; ///< the newest last
    std::map<std::string, NodeSpec> m_away; ///< the same nodes; the fleet still knows them
};

} // namespace halab::lab
