#pragma once

// Reduces what the TopologyView shows to what the calm view has revealed. A hidden node still takes part in the layout,
// so that no card moves when it appears.

#include "cluster/picture/layout.h"
#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"

#include <optional>
#include <set>
#include <string>

namespace halab::app {

class CalmPicture {
public:
    /// Sets what to show. std::nullopt shows everything. Returns true if that is a change.
    bool setStage(const std::optional<lab::CalmStage>& stage);
    const std::optional<lab::CalmStage>& stage() const { return m_stage; }

    /// Returns `snapshot` without the hidden nodes and details, and removes the notes about those nodes from `state`.
    lab::SnapshotPtr reduce(const lab::SnapshotPtr& snapshot, TopologyState& state);
    /// Returns the snapshot that was last passed to reduce().
    const lab::SnapshotPtr& source() const { return m_source; }
    /// Returns the plan of the `reduced` snapshot, with each card in the column that it has in the whole diagram.
    lab::picture::DiagramPlan planOf(const lab::Snapshot& reduced, lab::picture::ReplicaDisplay replicas) const;
    /// Returns the plan to lay out, which also has the hidden nodes. `shown` is the result of planOf().
    const lab::picture::DiagramPlan& wholePlan(const lab::picture::DiagramPlan& shown) const;
    void removeHiddenCards(lab::picture::DiagramLayout& layout) const;

private:
    void chooseHiddenNodes();

    std::optional<lab::CalmStage> m_stage;
    lab::SnapshotPtr m_source;
    std::set<std::string> m_hiddenNodes;
    lab::picture::DiagramPlan m_wholePlan; ///< Valid only while nodes are hidden.
};

} // namespace halab::app
