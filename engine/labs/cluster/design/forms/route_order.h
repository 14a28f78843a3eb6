#pragma once

// Changes the order of a design's routes.

#include "cluster/design/document.h"
#include "exercise/design_edit.h"

namespace halab::lab {

/// Applies DesignEdit::moveRoute to the Alertmanager DesignEdit::onlyNode, or else to the first one, and to all others
/// that have the same routes.
Status moveDesignRoute(ClusterDesign& design, const DesignEdit& change);

} // namespace halab::lab
