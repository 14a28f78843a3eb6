#pragma once

// Words the routes of an alertmanager.yml for the labels of the topology view.

#include "settings/alertmanager_setup.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns a short text that says which alerts the `receivers` get, such as "severity=page" or "everything else".
/// Returns an empty string if the root route has no children.
std::string describeRoutesTo(const deploy::DeployedRoute& root, const std::vector<std::string>& receivers);

} // namespace halab::lab
