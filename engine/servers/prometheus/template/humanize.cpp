#include "base/durations.h"
#include "base/gotext.h"
#include "gotemplate/humanize.h"
#include "prometheus/template/functions.h"

#include <array>
#include <cmath>

namespace halab::prometheus {

namespace humanizing {

using gotemplate::Value;
using Values = std::vector<Value>;

std::string fourDigits(double v) { return goFormatG(v, 4); }

using Prefixes = std::array<const char*, 8>;
constexpr Prefixes large{"k", "M", "G", "T", "P", "E", "Z", "Y"};
constexpr Prefixes largeBinary{"ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi"};

std::string reduced(double v, double step, const Prefixes& prefixes)
{
    std::string prefix;
    for (std::size_t i = 0; i < prefixes.size() && std::fabs(v) >= step; ++i) {
        prefix = prefixes[i];
        v /= step;
    }
    return fourDigits(v) + prefix;
}

std::string humanize(double v)
{
    if (v == 0 || !std::isfinite(v))
        return fourDigits(v);
    return std::fabs(v) >= 1 ? reduced(v, 1000, large) : gotemplate::formatWithSmallSiPrefix(v, "");
}

std::string humanize1024(double v)
{
    return std::fabs(v) <= 1 || !std::isfinite(v) ? fourDigits(v) : reduced(v, 1024, largeBinary);
}

std::string humanizePercentage(double v) { return fourDigits(v * 100) + "%"; }

template <std::string (*f)(double)>
Result<Value> ofNumber(const Values& arguments)
{
    const auto number = gotemplate::toFloat(arguments[0]);
    HALAB_TRY(number);
    return Value(f(*number));
}

/// Milliseconds since 1970, as all times of samples.
Result<std::int64_t> toMilliseconds(double seconds)
{
    const double nanoseconds = seconds * 1e9;
    constexpr double limit = 9223372036854775808.0;
    if (nanoseconds > limit || nanoseconds < -limit)
        return fail(ErrorKind::InvalidInput,
            goFormatG(seconds) + " cannot be represented as a nanoseconds timestamp since it overflows int64");
    return toGoInteger(nanoseconds) / 1'000'000;
}

Result<Value> humanizeTimestamp(const Values& arguments)
{
    const auto number = gotemplate::toFloat(arguments[0]);
    HALAB_TRY(number);
    if (!std::isfinite(*number))
        return Value(fourDigits(*number));
    const auto milliseconds = toMilliseconds(*number);
    HALAB_TRY(milliseconds);
    return Value(gotemplate::timeText(gotemplate::GoTime::fromUnixMilliseconds(*milliseconds)));
}

Result<Value> toTime(const Values& arguments)
{
    const auto number = gotemplate::toFloat(arguments[0]);
    HALAB_TRY(number);
    if (!std::isfinite(*number))
        return fail(ErrorKind::InvalidInput, "value is NaN or Inf");
    const auto milliseconds = toMilliseconds(*number);
    HALAB_TRY(milliseconds);
    return Value(gotemplate::types::timePointer, gotemplate::GoTime::fromUnixMilliseconds(*milliseconds));
}

Result<Value> durationSeconds(const Values& arguments)
{
    const auto duration = parseDuration(*arguments[0].as<std::string>());
    HALAB_TRY(duration);
    return Value(seconds(*duration));
}

Result<Value> signedDurationSeconds(const Values& arguments)
{
    const std::string_view text = *arguments[0].as<std::string>();
    const auto duration = parseDuration(text.substr(text.starts_with('-') ? 1 : 0));
    HALAB_TRY(duration);
    return Value(seconds(text.starts_with('-') ? -*duration : *duration));
}

Result<Value> toDuration(const Values& arguments)
{
    const auto number = gotemplate::toFloat(arguments[0]);
    HALAB_TRY(number);
    return Value(gotemplate::types::duration, toGoInteger(*number * 1e9));
}

} // namespace humanizing

gotemplate::FunctionMap humanizeFunctions(const Traits& release)
{
    using namespace humanizing;
    const std::vector<std::string> anything{"interface {}"};
    gotemplate::FunctionMap table{
        {"humanize", {ofNumber<humanize>, anything}},
        {"humanize1024", {ofNumber<humanize1024>, anything}},
        {"humanizeDuration", {ofNumber<gotemplate::humanizeDuration>, anything}},
        {"humanizePercentage", {ofNumber<humanizePercentage>, anything}},
        {"humanizeTimestamp", {humanizeTimestamp, anything}},
        {"toTime", {toTime, anything}},
        {"parseDuration", {release.isAtLeast(v3_6) ? signedDurationSeconds : durationSeconds, {"string"}}},
    };
    if (release.isAtLeast(v3_6))
        table["toDuration"] = {toDuration, anything};
    return table;
}

} // namespace halab::prometheus
