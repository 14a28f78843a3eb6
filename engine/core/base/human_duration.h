#pragma once

// Formats durations for display.

#include "base/time.h"

#include <string>

namespace halab {

/// Formats a measured duration for people: "0.4 ms", "89 ms", "6.7 s", "15 s", "1 min 15 s", "2 h 5 min".
/// Round the argument first for less precision. Values of a configuration keep the servers' notation (durations.h).
std::string formatHumanDuration(Duration duration);

} // namespace halab
