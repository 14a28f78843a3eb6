#pragma once

#include "cluster/design/document.h"
#include "exercise/design_edit.h"
#include "exercise/lab_command.h"

#include <optional>
#include <variant>
#include <vector>

namespace halab::lab {

/// What the user did: a gesture or a form, or else a typed change or a fault.
using DesignAction = std::variant<DesignEdit, LabCommand>;

/// The design of a running lab, and what an editor shows about it.
struct DesignState {
    ClusterDesign design;
    std::vector<NodeSpec> nodes; ///< Those of the design, and their mocks.
    std::optional<DesignAction> nextUndo = {}, nextRedo = {};
    std::size_t undoCount = 0;
    bool runsFaster = false; ///< True if a timing preset shortens the intervals of the design.
};

} // namespace halab::lab
