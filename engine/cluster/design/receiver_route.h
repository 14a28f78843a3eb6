#pragma once

// A receiver of the lab in the configuration of an Alertmanager: it gets every alert, and all others get what they got.

#include "base/result.h"
#include "exercise/exercise.h"

#include <string>

namespace halab::lab {

/// Errors: a file into which nothing can be written. One that names the receiver already stays as it is.
Status addRoute(NodeSpec& alertmanager, const NodeSpec& receiver);
/// Takes out what addRoute() has written. What somebody else wrote stays.
Status removeRoute(NodeSpec& alertmanager, const std::string& receiver);

} // namespace halab::lab
