#pragma once

// Parses the keys of Alertmanager's aggregation groups, as they appear in trace events and logs.

#include <map>
#include <string>
#include <string_view>

namespace halab::tracking {

/// The parts of a group key such as {}/{severity="page"}:{job="app"}.
struct ParsedGroupKey {
    std::string route; ///< The part of the group key that identifies the route, such as {}/{severity="page"}.
    std::string labels; ///< The part of the group key that holds the group's labels, such as {job="app"}.
    std::map<std::string, std::string> values; ///< The group's labels, by name.
};
ParsedGroupKey parseGroupKey(const std::string& key);
/// Returns the route part of a group key.
std::string routeOfGroup(const std::string& key);
/// Strips the route from a group key: `{}:{job="x"}` → `{job="x"}`.
std::string formatGroupLabels(std::string_view groupKey);

} // namespace halab::tracking
