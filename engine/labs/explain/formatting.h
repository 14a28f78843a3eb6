#pragma once

// Formats times, counts, groups and member names for stories.

#include "base/time.h"

#include <cstddef>
#include <string>

namespace halab::explain {

/// Returns the UTC time, e.g. "03:14:12.129".
std::string formatTimeOfDay(Time at);
/// Returns the UTC date, e.g. "18 December 2026".
std::string formatLongDate(Time at);
/// Returns e.g. "second", "third" or "12th".
std::string formatOrdinal(std::size_t number);
/// Returns e.g. "1 alert" or "3 alerts".
std::string formatCount(std::size_t number, const std::string& noun);
/// Formats the alert group key `key` for comparison with the group key `other`. Returns only the group labels if both
/// keys have the same route, and otherwise the whole key.
std::string formatGroup(const std::string& key, const std::string& other);
/// Returns `member`, or "another Alertmanager" if it is empty because its log is not available.
std::string memberDisplayName(const std::string& member);

} // namespace halab::explain
