#include "prometheus/api/parameters.h"

#include "base/durations.h"
#include "base/golayout.h"
#include "base/gotext.h"
#include "base/text.h"
#include "host/http/form.h"
#include "prometheus/api/answer.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace halab::prometheus {

namespace {

/// The original's spellings of "before everything" and "after everything".
constexpr char apiTimeMinText[] = "-292273086-05-16T16:47:06Z";
constexpr char apiTimeMaxText[] = "292277025-08-18T07:12:54.999999999Z";

constexpr std::uint64_t nanosecondsPerSecond = 1'000'000'000;
constexpr std::uint64_t secondsToYearOne = 62'135'596'800;

std::int64_t wrapped(std::uint64_t value) { return static_cast<std::int64_t>(value); }
std::uint64_t bitsOf(std::int64_t value) { return static_cast<std::uint64_t>(value); }

/// time.Unix of the whole and the rest of a number of seconds, the rest rounded to milliseconds.
ApiTime timeOfNumber(double number)
{
    double whole = 0;
    double rest = std::modf(number, &whole);
    if (std::isinf(number)) { // Go's Modf of an infinity leaves NaN
        whole = number;
        rest = std::numeric_limits<double>::quiet_NaN();
    }
    rest = std::round(rest * 1000) / 1000;
    std::int64_t seconds = toGoInteger(whole);
    std::int64_t nanoseconds = toGoInteger(rest * 1e9);
    if (nanoseconds < 0 || nanoseconds >= static_cast<std::int64_t>(nanosecondsPerSecond)) {
        const std::int64_t carry = nanoseconds / static_cast<std::int64_t>(nanosecondsPerSecond);
        seconds = wrapped(bitsOf(seconds) + bitsOf(carry));
        nanoseconds -= carry * static_cast<std::int64_t>(nanosecondsPerSecond);
        if (nanoseconds < 0) {
            nanoseconds += static_cast<std::int64_t>(nanosecondsPerSecond);
            seconds = wrapped(bitsOf(seconds) - 1);
        }
    }
    return {seconds, nanoseconds};
}

} // namespace

// math.MinInt64/1000 + 62135596801 and math.MaxInt64/1000 - 62135596801 seconds.
const ApiTime apiTimeMin{-9'223'372'036'854'775 + 62'135'596'801, 0};
const ApiTime apiTimeMax{9'223'372'036'854'775 - 62'135'596'801, 999'999'999};

std::int64_t ApiTime::milliseconds() const
{
    return wrapped(bitsOf(seconds) * 1000 + bitsOf(nanoseconds / 1'000'000));
}

std::int64_t ApiTime::queryMilliseconds() const
{
    return wrapped(bitsOf(seconds) * nanosecondsPerSecond + bitsOf(nanoseconds)) / 1'000'000;
}

std::int64_t ApiTime::secondsOfYearOne() const { return wrapped(bitsOf(seconds) + secondsToYearOne); }

bool ApiTime::isBefore(const ApiTime& other) const
{
    const std::int64_t a = secondsOfYearOne(), b = other.secondsOfYearOne();
    return a < b || (a == b && nanoseconds < other.nanoseconds);
}

Duration ApiTime::since(const ApiTime& earlier) const
{
    __extension__ using Wide = __int128;
    constexpr Wide most = std::numeric_limits<std::int64_t>::max();
    Wide between = static_cast<Wide>(secondsOfYearOne()) - earlier.secondsOfYearOne();
    between = between * static_cast<Wide>(nanosecondsPerSecond) + (nanoseconds - earlier.nanoseconds);
    return Duration{static_cast<std::int64_t>(std::clamp(between, -most, most))};
}

ApiTime apiTimeOf(Time t)
{
    const auto whole = std::chrono::floor<std::chrono::seconds>(t);
    return {whole.time_since_epoch().count(), std::chrono::nanoseconds(t - whole).count()};
}

Result<ApiTime> parseApiTime(std::string_view text)
{
    double number = 0;
    if (goParseFloat(text, number))
        return timeOfNumber(number);
    if (const auto time = parseGoInstant("2006-01-02T15:04:05.999999999Z07:00", text))
        return ApiTime{time->seconds, time->nanoseconds};
    if (text == apiTimeMinText)
        return apiTimeMin;
    if (text == apiTimeMaxText)
        return apiTimeMax;
    return fail(ErrorKind::InvalidInput, "cannot parse " + goQuote(text) + " to a valid timestamp");
}

Result<Duration> parseApiDuration(std::string_view text)
{
    double number = 0;
    if (goParseFloat(text, number)) {
        const double ns = number * 1e9;
        if (std::abs(ns) > 9.223372036854775807e18)
            return fail(ErrorKind::InvalidInput,
                "cannot parse " + goQuote(text) + " to a valid duration. It overflows int64");
        return Duration{toGoInteger(ns)};
    }
    if (const auto parsed = parseDuration(text))
        return *parsed;
    return fail(ErrorKind::InvalidInput, "cannot parse " + goQuote(text) + " to a valid duration");
}

std::optional<long long> goInteger(std::string_view text)
{
    if (text.starts_with('+') && !text.starts_with("+-"))
        text.remove_prefix(1);
    return parseWholeNumber<long long>(text);
}

std::optional<bool> parseGoBoolean(std::string_view text)
{
    static constexpr std::array<std::string_view, 6> trueSpellings{"1", "t", "T", "TRUE", "true", "True"};
    static constexpr std::array<std::string_view, 6> falseSpellings{"0", "f", "F", "FALSE", "false", "False"};
    if (std::ranges::find(trueSpellings, text) != trueSpellings.end())
        return true;
    return std::ranges::find(falseSpellings, text) != falseSpellings.end() ? std::optional(false) : std::nullopt;
}

ApiParameters::ApiParameters(const http::Request& request, const Traits& traits) : m_traits(&traits)
{
    http::Form form = http::parseForm(request);
    m_values = std::move(form.values);
    m_formSize = m_values.size();
    m_formFault = std::move(form.fault);
    const QueryValues multipart = http::parseMultipartForm(request);
    m_values.insert(m_values.end(), multipart.begin(), multipart.end());
}

std::expected<ApiParameters, ApiError> ApiParameters::checkedForm() const
{
    if (!m_formFault.empty())
        return badData("error parsing form values: " + m_formFault);
    ApiParameters checked = *this;
    checked.m_values.resize(m_formSize);
    return checked;
}

std::string ApiParameters::get(std::string_view name) const
{
    const std::string* value = queryValue(m_values, name);
    return value ? *value : std::string();
}

std::vector<std::string> ApiParameters::all(std::string_view name) const
{
    std::vector<std::string> values;
    for (const auto& [key, value] : m_values)
        if (key == name)
            values.push_back(value);
    return values;
}

std::expected<std::size_t, ApiError> ApiParameters::limit(int since) const
{
    const std::string text = get("limit");
    if (text.empty() || !m_traits->isAtLeast(since))
        return 0;
    const auto limit = goInteger(text);
    if (!limit)
        return invalidParameter("limit", "strconv.Atoi: parsing " + goQuote(text) + ": invalid syntax");
    if (!m_traits->isAtLeast(v3_0) && *limit <= 0)
        return invalidParameter("limit", "limit must be positive");
    if (*limit < 0)
        return invalidParameter("limit", "limit must be non-negative");
    return static_cast<std::size_t>(*limit);
}

std::expected<ApiTime, ApiError> ApiParameters::time(std::string_view name, ApiTime otherwise) const
{
    const std::string text = get(name);
    if (text.empty())
        return otherwise;
    const auto parsed = parseApiTime(text);
    if (!parsed)
        return invalidParameter(name,
            (m_traits->isAtLeast(v3_0) ? "invalid" : "Invalid") + (" time value for '" + std::string(name)) + "': " +
                parsed.error().message);
    return *parsed;
}

} // namespace halab::prometheus
