#include "base/clock_text.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <cstdint>

namespace halab {

namespace {

std::int64_t ticksPerSecond(const ClockFormat& format)
{
    constexpr std::array<std::int64_t, 4> byDecimals{1, 10, 100, 1000};
    assert(format.decimals >= 0 && static_cast<std::size_t>(format.decimals) < byDecimals.size());
    return byDecimals[static_cast<std::size_t>(format.decimals)];
}

std::string zeroPadded(std::int64_t number, int width)
{
    const std::string digits = std::to_string(number);
    return std::string(static_cast<std::size_t>(std::max(0, width - static_cast<int>(digits.size()))), '0') + digits;
}

/// Formats a time that is given in units of the last digit, and cuts off its fraction.
std::string formatTicks(double unroundedTicks, const ClockFormat& format)
{
    constexpr double ticksMax = 1e15;
    const auto ticks = static_cast<std::int64_t>(unroundedTicks > 0 ? std::min(unroundedTicks, ticksMax) : 0);
    const std::int64_t seconds = ticks / ticksPerSecond(format), minutes = seconds / 60;
    std::string out = format.showsHours && minutes >= 60
        ? std::to_string(minutes / 60) + ":" + zeroPadded(minutes % 60, 2)
        : zeroPadded(minutes, 2);
    out += ":" + zeroPadded(seconds % 60, 2);
    return format.decimals == 0 ? out : out + "." + zeroPadded(ticks % ticksPerSecond(format), format.decimals);
}

} // namespace

std::string formatClock(std::chrono::duration<double> elapsed, ClockFormat format)
{
    constexpr double tolerance = 1e-9; // 1.005 s has no exact double, and would otherwise lose a tick
    return formatTicks(elapsed.count() * static_cast<double>(ticksPerSecond(format)) + tolerance, format);
}

std::string formatRoundedClock(std::chrono::duration<double> elapsed, ClockFormat format)
{
    return formatTicks(std::nearbyint(elapsed.count() * static_cast<double>(ticksPerSecond(format))), format);
}

} // namespace halab
