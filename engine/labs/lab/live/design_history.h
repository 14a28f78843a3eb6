#pragma once

#include "cluster/design/cluster_design.h"
#include "lab/design_state.h"
#include "lab/live/fault_state.h"

#include <optional>
#include <variant>
#include <vector>

namespace halab::lab {

/// The one undo history of a cluster. It has gestures, forms, typed changes and faults, each with the state before and
/// after it. An action that leaves no state to restore, such as a restart, is not in it.
class DesignHistory {
public:
    struct FaultChange {
        FaultState before, after;
    };
    struct Step {
        DesignAction action;
        std::variant<DesignChange, FaultChange> change;
    };

    /// Records a change of the design. The same typed change on several replicas in a row becomes one step.
    void recordEdit(const DesignAction& action, const ClusterDesign& before, const ClusterDesign& after);
    void recordFault(const LabCommand& command, FaultState before, FaultState after);

    /// Moves one step back, and returns the change that undoes it. Returns std::nullopt at the start of the history.
    std::optional<Step> stepBack() { return move(m_done, m_undone); }
    std::optional<Step> stepForward() { return move(m_undone, m_done); }

    void fillState(DesignState& state) const;

private:
    static std::optional<Step> move(std::vector<Step>& from, std::vector<Step>& to);
    void push(Step undoStep);

    /// Each step holds the change that takes it to the other list. The one to apply next is last.
    std::vector<Step> m_done, m_undone;
};

} // namespace halab::lab
