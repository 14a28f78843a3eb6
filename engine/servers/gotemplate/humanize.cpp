#include "gotemplate/humanize.h"

#include "base/gotext.h"

#include <array>
#include <cmath>
#include <cstdint>
#include <limits>

namespace halab::gotemplate {

namespace {

std::string formatFourDigits(double v) { return goFormatG(v, 4); }

} // namespace

std::string formatWithSmallSiPrefix(double v, const std::string& unit)
{
    static constexpr std::array prefixes{"m", "u", "n", "p", "f", "a", "z", "y"};
    std::string prefix;
    for (std::size_t i = 0; i < prefixes.size() && std::fabs(v) < 1; ++i) {
        prefix = prefixes[i];
        v *= 1000;
    }
    return formatFourDigits(v) + prefix + unit;
}

Result<double> toFloat(const Value& value)
{
    if (const auto* number = value.as<double>())
        return *number;
    if (const auto* integer = value.as<std::int64_t>())
        return static_cast<double>(*integer);
    const auto* text = value.as<std::string>();
    if (text == nullptr)
        return fail(ErrorKind::InvalidInput,
            "can't convert " + (value.isNil() ? std::string("<nil>") : value.typeName()) + " to float");
    double number = 0;
    if (goParseFloat(*text, number))
        return number;
    return fail(ErrorKind::InvalidInput, "strconv.ParseFloat: parsing " + goQuote(*text) + ": invalid syntax");
}

std::string humanizeDuration(double v)
{
    if (!std::isfinite(v))
        return formatFourDigits(v);
    if (v == 0)
        return formatFourDigits(v) + "s";
    if (std::fabs(v) < 1)
        return formatWithSmallSiPrefix(v, "s");
    const std::string sign = v < 0 ? "-" : "";
    v = std::fabs(v);
    const auto totalSeconds = toGoInteger(v);
    const auto days = totalSeconds / 86400;
    const auto hours = totalSeconds / 3600 % 24;
    const auto minutes = totalSeconds / 60 % 60;
    const auto part = [](std::int64_t number, const char* unit) { return std::to_string(number) + unit; };
    // Below one minute, seconds have four significant digits. Otherwise they are integers.
    if (days == 0 && hours == 0 && minutes == 0)
        return sign + formatFourDigits(v) + "s";
    std::string out = sign;
    if (days != 0)
        out += part(days, "d ");
    if (days != 0 || hours != 0)
        out += part(hours, "h ");
    return out + part(minutes, "m ") + part(totalSeconds % 60, "s");
}

} // namespace halab::gotemplate
