#pragma once

// Adds a lab receiver to an Alertmanager configuration, or removes it. The receiver gets a copy of every alert, and the
// routing to other receivers is unchanged.

#include "base/result.h"
#include "exercise/exercise.h"

#include <string>

namespace halab::lab {

/// Adds `receiver` and its route to the Alertmanager's configuration. Does nothing if a URL there already points to the
/// receiver. Returns an error if the receiver's name is taken or the file cannot be edited.
Status addReceiverRoute(NodeSpec& alertmanager, const NodeSpec& receiver);
/// Undoes addReceiverRoute(). Removes the receiver's route that has no matchers and `continue: true`. All other routes
/// stay, including the fallback route. The receiver is removed too, unless another route uses it.
Status removeReceiverRoute(NodeSpec& alertmanager, const std::string& receiver);

} // namespace halab::lab
