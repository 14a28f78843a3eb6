#pragma once

// Formats the time since a start, such as that of a lab, as a clock shows it.

#include <chrono>
#include <string>

namespace halab {

struct ClockFormat {
    int decimals = 0; ///< The digits after the seconds, from 0 to 3.
    bool showsHours = false; ///< After an hour, writes "1:01:48" instead of "61:48".
};

/// Returns "01:48" or "01:48.0". Like a clock, it cuts off the digits that it does not show. A negative time counts as
/// zero.
std::string formatClock(std::chrono::duration<double> elapsed, ClockFormat format = {});

/// Like formatClock(), but rounds to the nearest value that it can show.
std::string formatRoundedClock(std::chrono::duration<double> elapsed, ClockFormat format = {});

} // namespace halab
