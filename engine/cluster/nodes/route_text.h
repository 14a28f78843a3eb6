#pragma once

// Reads the matchers of the routes in an alertmanager.yml, for forms and for the labels of the topology view.

#include "base/yaml.h"
#include "model/matcher.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns the valid entries of a route's `matchers`, `match` and `match_re`.
std::vector<model::Matcher> matchersOfRoute(const yaml::Node& route);

/// Returns a short text that says which alerts the `receivers` get, such as "severity=page" or "everything else".
/// Returns an empty string if the root route has no children.
std::string describeRoutesTo(const yaml::Node& config, const std::vector<std::string>& receivers);

} // namespace halab::lab
