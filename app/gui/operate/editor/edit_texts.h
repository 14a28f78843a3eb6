#pragma once

// The names of the cluster editor's links and edits, for menus, the undo history and the label of a drag.

#include "cluster/design/design_links.h"
#include "cluster/design/forms/design_form.h"
#include "lab/design_state.h"

#include <QString>

namespace halab::app {

/// Returns what the link means, such as "prometheus-1 sends alerts to alertmanager-2".
QString describeDesignLink(const lab::DesignLink& link);
/// Returns the name of an edit, such as "Move prometheus-1 to machine-2".
QString describeDesignEdit(const lab::DesignEdit& edit);
/// Returns the name of a step in the undo history, or an empty string for std::nullopt.
QString describeDesignAction(const std::optional<lab::DesignAction>& action);

/// Returns the heading of a part's form, such as "Rule: InstanceDown" or "New receiver".
QString describeDesignPart(const lab::DesignPart& part);

/// Returns what the user can do next with the result of `edit`, or an empty string. `result` is the name that the
/// engine returned.
QString nextStepAfterEdit(const lab::DesignEdit& edit, const QString& result, const std::vector<lab::NodeSpec>& nodes);

/// Returns a sentence about the links and parts that deleting a link or a server removes as well, or an empty string.
QString describeFurtherRemovals(const lab::DesignState& state, const lab::DesignEdit& edit);

} // namespace halab::app
