#include "alertmanager/api/datetime.h"

#include "base/golayout.h"
#include "base/rfc3339.h"

#include <chrono>
#include <optional>
#include <string>

namespace halab::alertmanager::api {

namespace {

struct DateFields {
    int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, nanos = 0, offsetSeconds = 0;
};

bool isDigitAt(std::string_view text, std::size_t at) { return at < text.size() && text[at] >= '0' && text[at] <= '9'; }

/// Takes exactly `digits` digits from the front.
std::optional<int> takeNumber(std::string_view& text, std::size_t digits)
{
    int value = 0;
    for (std::size_t i = 0; i < digits; ++i) {
        if (!isDigitAt(text, i))
            return std::nullopt;
        value = value * 10 + (text[i] - '0');
    }
    text.remove_prefix(digits);
    return value;
}

bool takeChar(std::string_view& text, char c)
{
    if (!text.starts_with(c))
        return false;
    text.remove_prefix(1);
    return true;
}

/// ".123", at most nine digits count. Returns the number of digits.
int takeFraction(std::string_view& text, int& nanos)
{
    if (text.size() < 2 || (text[0] != '.' && text[0] != ',') || !isDigitAt(text, 1))
        return 0;
    text.remove_prefix(1);
    int digits = 0, scale = 100'000'000;
    for (; isDigitAt(text, 0); text.remove_prefix(1), ++digits, scale /= 10)
        nanos += (text[0] - '0') * scale;
    return digits;
}

int daysInMonth(int year, int month)
{
    using namespace std::chrono;
    return static_cast<int>(static_cast<unsigned>(
        (std::chrono::year{year} / std::chrono::month{static_cast<unsigned>(month)} / last).day()));
}

bool isInRange(const DateFields& f)
{
    return f.month >= 1 && f.month <= 12 && f.day >= 1 && f.day <= daysInMonth(f.year, f.month) && f.hour < 24 &&
        f.minute < 60 && f.second < 60;
}

/// Z, ±HH:MM, and ±HHMM after exactly three or six decimals.
bool takeZone(std::string_view& text, int decimals, int& offsetSeconds)
{
    if (takeChar(text, 'Z'))
        return true;
    const int sign = text.starts_with('-') ? -1 : 1;
    if (!takeChar(text, '+') && !takeChar(text, '-'))
        return false;
    const auto hours = takeNumber(text, 2);
    if (!takeChar(text, ':') && decimals != 3 && decimals != 6)
        return false;
    const auto minutes = takeNumber(text, 2);
    if (!hours || !minutes || *hours > 23 || *minutes > 59)
        return false;
    offsetSeconds = sign * (*hours * 3600 + *minutes * 60);
    return true;
}

bool takeDate(std::string_view& text, DateFields& f)
{
    const auto year = takeNumber(text, 4);
    const bool first = takeChar(text, '-');
    const auto month = takeNumber(text, 2);
    const bool second = takeChar(text, '-');
    const auto day = takeNumber(text, 2);
    if (!year || !first || !month || !second || !day)
        return false;
    f.year = *year;
    f.month = *month;
    f.day = *day;
    return true;
}

/// The layouts with a T, which nearly all times have: without the detour over a text that describes them.
std::optional<DateFields> parseWithT(std::string_view text)
{
    DateFields f;
    if (!takeDate(text, f) || !takeChar(text, 'T'))
        return std::nullopt;
    const auto hour = takeNumber(text, 2);
    const bool colon = takeChar(text, ':');
    const auto minute = takeNumber(text, 2);
    if (!hour || !colon || !minute)
        return std::nullopt;
    f.hour = *hour;
    f.minute = *minute;
    if (takeChar(text, ':')) {
        const auto second = takeNumber(text, 2);
        if (!second)
            return std::nullopt;
        f.second = *second;
        const int decimals = takeFraction(text, f.nanos);
        if (!text.empty() && !takeZone(text, decimals, f.offsetSeconds))
            return std::nullopt;
    } else if (!text.empty() && !takeChar(text, 'Z')) {
        return std::nullopt;
    }
    return text.empty() && isInRange(f) ? std::optional(f) : std::nullopt;
}

ZonedTime toZonedTime(const DateFields& f)
{
    using namespace std::chrono;
    const sys_days date = year{f.year} / month{static_cast<unsigned>(f.month)} / day{static_cast<unsigned>(f.day)};
    const auto whole = sys_seconds{date} + hours{f.hour} + minutes{f.minute} + std::chrono::seconds{f.second} -
        std::chrono::seconds{f.offsetSeconds};
    constexpr std::int64_t secondsMax = 9'223'372'035; // what fits into nanoseconds, less one
    const auto count = whole.time_since_epoch().count();
    ZonedTime out{.instant = zeroTime, .offsetSeconds = f.offsetSeconds};
    if (count > secondsMax)
        out.instant = Time::max();
    else if (count >= -secondsMax)
        out.instant = Time{whole} + nanoseconds{f.nanos};
    return out;
}

} // namespace

Result<ZonedTime> parseDateTime(std::string_view text, const Traits& traits)
{
    if (text.empty())
        return ZonedTime{.instant = Time{}, .offsetSeconds = 0};
    if (const auto fields = parseWithT(text))
        return toZonedTime(*fields);
    auto other = parseApiDateTime(text);
    return other || !traits.acceptsDateOnly ? other : parseGoTime("2006-01-02", text);
}

} // namespace halab::alertmanager::api
