#include "base/human_duration.h"

#include "base/i18n.h"

#include <cmath>

namespace halab {

namespace {

/// Formats `value` rounded to one decimal. A zero decimal is omitted: "6.7", but "15".
std::string formatTenths(double value)
{
    const auto tenths = std::llround(value * 10);
    return I18n::formatNumber(static_cast<double>(tenths) / 10, tenths % 10 == 0 ? 0 : 1);
}

/// Formats `count` small units in two parts, where 60 small units make one large unit. For example, 75 with " min" and
/// " s" becomes "1 min 15 s". A remainder of zero is omitted.
std::string formatSixtieths(long long count, const std::string& largeUnit, const std::string& smallUnit)
{
    return std::to_string(count / 60) + largeUnit +
        (count % 60 == 0 ? "" : " " + std::to_string(count % 60) + smallUnit);
}

} // namespace

std::string formatHumanDuration(Duration duration)
{
    // Each limit is the first value that would round up to the next unit.
    const double total = std::abs(seconds(duration));
    const std::string sign = duration < Duration::zero() ? "-" : "";
    if (total > 0 && total < 0.9995)
        return sign + formatTenths(total < 0.01 ? total * 1000 : std::round(total * 1000)) + " ms";
    if (total < 59.95)
        return sign + formatTenths(total) + " s";
    if (total < 3599.5)
        return sign + formatSixtieths(std::llround(total), " min", " s");
    return sign + formatSixtieths(std::llround(total / 60), " h", " min");
}

} // namespace halab
