#pragma once

// Reads durations from events. An event may come from a file, so each value is limited to ten years.

#include "host/trace.h"

#include <cmath>

namespace halab::app {

inline double boundedSeconds(const Event& event, std::string_view field)
{
    return std::fmin(std::fmax(event.fieldNumber(field), 0), 3e8);
}

inline std::chrono::milliseconds boundedDuration(const Event& event, std::string_view field)
{
    return std::chrono::milliseconds{std::llround(1000 * boundedSeconds(event, field))};
}

} // namespace halab::app
