#pragma once

// Adds a lab receiver to an Alertmanager configuration, or removes it. The receiver gets a copy of every alert, and the
// routing to other receivers is unchanged.

#include "base/result.h"
#include "exercise/exercise.h"

#include <string>

namespace halab::lab {

/// Adds the receiver and its route, unless the file already refers to it. Returns an error if the file cannot be
/// edited.
Status addReceiverRoute(NodeSpec& alertmanager, const NodeSpec& receiver);
/// Removes the route and receiver that addReceiverRoute() added. Routes that the user wrote are preserved.
Status removeReceiverRoute(NodeSpec& alertmanager, const std::string& receiver);

} // namespace halab::lab
