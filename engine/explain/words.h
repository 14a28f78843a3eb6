#pragma once

// How stories speak of times and members.

#include "base/time.h"

#include <cstddef>
#include <string>

namespace halab::explain {

/// "03:14:12.129"
std::string clockWords(Time at);
/// "18 December 2026"
std::string dateWords(Time at);
/// "second", "third", "12th"
std::string ordinalWords(std::size_t number);
/// "1 alert", "3 alerts"
std::string countWords(std::size_t number, const std::string& noun);
/// A group beside another one: its labels, and its route if that differs.
std::string groupWords(const std::string& key, const std::string& other);
/// An Alertmanager whose log is not at hand has no name.
std::string memberWords(const std::string& member);

} // namespace halab::explain
