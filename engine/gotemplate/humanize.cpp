#include "gotemplate/humanize.h"

#include "base/gotext.h"

#include <array>
#include <cmath>
#include <cstdint>
#include <limits>

namespace halab::gotemplate {

namespace humanizing {

std::string fourDigits(double v) { return goFormatG(v, 4); }

} // namespace humanizing

std::int64_t toGoInteger(double v)
{
    constexpr double limit = 9223372036854775808.0;
    return v >= -limit && v < limit ? static_cast<std::int64_t>(v) : std::numeric_limits<std::int64_t>::min();
}

std::string withSmallPrefix(double v, const std::string& unit)
{
    static constexpr std::array small{"m", "u", "n", "p", "f", "a", "z", "y"};
    std::string prefix;
    for (std::size_t i = 0; i < small.size() && std::fabs(v) < 1; ++i) {
        prefix = small[i];
        v *= 1000;
    }
    return humanizing::fourDigits(v) + prefix + unit;
}

std::string humanizeDuration(double v)
{
    using namespace humanizing;
    if (!std::isfinite(v))
        return fourDigits(v);
    if (v == 0)
        return fourDigits(v) + "s";
    if (std::fabs(v) < 1)
        return withSmallPrefix(v, "s");
    const std::string sign = v < 0 ? "-" : "";
    v = std::fabs(v);
    const auto whole = toGoInteger(v);
    const auto days = whole / 86400;
    const auto hours = whole / 3600 % 24;
    const auto minutes = whole / 60 % 60;
    const auto part = [](std::int64_t number, const char* unit) { return std::to_string(number) + unit; };
    // Below one minute, seconds have four significant digits. Otherwise they are integers.
    if (days == 0 && hours == 0 && minutes == 0)
        return sign + fourDigits(v) + "s";
    std::string out = sign;
    if (days != 0)
        out += part(days, "d ");
    if (days != 0 || hours != 0)
        out += part(hours, "h ");
    return out + part(minutes, "m ") + part(whole % 60, "s");
}

} // namespace halab::gotemplate
