#pragma once

#include "cluster/design/cluster_design.h"
#include "lab/design_state.h"
#include "lab/live/design_applier.h"
#include "lab/live/design_history.h"
#include "lab/session.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class Fleet;
class SessionView;

/// Owns the design of a running lab, and derives the running nodes from it after each edit. Used by LabSession. Also
/// keeps each node's baseline configuration, to detect the student's edits.
///
/// Only a cluster's design can be edited. In an exercise, students edit the running files, because lessons are about
/// their intervals; its design is computed on request.
class ClusterEditor {
public:
    /// Carries out a command on the running nodes.
    using CommandRunner = std::function<Status(const LabCommand& command, Actor by)>;

    /// All references must outlive the editor. `exercise` already has its mocks, if `options` asks for them.
    ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view, const SessionOptions& options,
        CommandRunner runCommand);

    /// Returns true if a lab that is opened with these options gets mocks for its real addresses.
    static bool usesMocks(const Exercise& exercise, const SessionOptions& options);

    /// Applies, undoes or redoes an edit. Reloads or restarts the nodes that need it.
    Result<std::string> redesign(const DesignEdit& change, Actor by);
    /// Carries out `command`. In a cluster, a change of a file or flag goes to the design first.
    Status perform(const LabCommand& command, Actor by);

    bool isRemoved(const std::string& node) const;
    DesignState state(const std::vector<LabCommand>& pendingEdits) const;
    std::map<std::string, std::string> asLabFiles() const { return generateDesignFiles(design(), m_timing); }
    /// Returns a node's current and baseline files and flags.
    NodeSettings settings(const std::string& node) const;

private:
    ClusterDesign design(const std::vector<LabCommand>& pendingEdits = {}) const;
    /// Returns the nodes whose files the user sees and edits.
    const std::vector<NodeSpec>& editedNodes() const;
    DesignConstraints constraints() const;
    /// Returns the nodes of `design` and their mocks.
    std::vector<NodeSpec> deriveNodes(const ClusterDesign& design) const;
    std::vector<NodeSpec> withTiming(std::vector<NodeSpec> nodes) const;
    Status performTypedChange(const LabCommand& command, Actor by);
    /// Makes `design` the current one, and the running cluster match it.
    Status commit(ClusterDesign design, Actor by);
    /// Takes one step through the history. Skips a fault only if the cluster is already in the wanted state.
    Status travel(bool isBack, Actor by);
    /// Returns false if there was nothing to restore.
    bool restoreFaults(const DesignHistory::FaultChange& change, Actor by);
    /// Updates the files and flags of the baseline that the user has not typed in, so that they do not show as edited.
    void updateBaseline(const std::vector<NodeSpec>& nodes);
    /// Copies the file or flags that `command` changed into the baseline, so that the change does not show as an edit.
    void addToBaseline(const LabCommand& command);

    World& m_world;
    Exercise& m_exercise;
    Fleet& m_fleet;
    SessionView& m_view;
    CommandRunner m_runCommand;
    SessionOptions m_options;
    TimingPreset m_timing;
    ClusterDesign m_design;
    std::vector<NodeSpec> m_derivedNodes; ///< The result of deriveNodes() for `m_design`.
    DesignApplier m_applier;
    DesignHistory m_history;
    std::vector<NodeSpec> m_baseline; ///< editedNodes() without what the student has typed.
    std::map<std::string, std::vector<NodeSpec>> m_nodesAtRemoval; ///< See DesignConstraints.
};

} // namespace halab::lab
