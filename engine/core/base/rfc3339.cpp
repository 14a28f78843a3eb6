#include "base/rfc3339.h"

#include "base/golayout.h"

#include <array>
#include <cstdlib>

namespace halab {

namespace {

    struct CivilTime {
        std::chrono::year_month_day date;
        std::int64_t secondOfDay = 0;
        std::int64_t nanosecond = 0;
    };

    CivilTime civilTime(const ZonedTime& t)
    {
        using namespace std::chrono;
        if (isZero(t.instant))
            return {year{1} / 1 / 1, 0, 0};
        const auto second = floor<std::chrono::seconds>(t.instant);
        const auto local = second + std::chrono::seconds{t.offsetSeconds};
        const auto day = floor<days>(local);
        return {year_month_day{day}, (local - day).count(), (t.instant - second).count()};
    }

    /// Writes the last `digits` digits of a number; returns what is behind them.
    char* writeDigits(char* to, std::int64_t value, int digits)
    {
        for (auto* at = to + digits; at != to; value /= 10)
            *--at = static_cast<char>('0' + value % 10);
        return to + digits;
    }

    /// With that many decimals; none: without a point.
    std::string format(const ZonedTime& t, int decimals)
    {
        const auto civil = civilTime(t);
        std::array<char, sizeof "2006-01-02T15:04:05.000000000+00:00"> text{};
        auto* at = text.data();
        const auto write = [&at](std::int64_t value, int digits, char next) {
            at = writeDigits(at, value, digits);
            *at++ = next;
        };
        write(static_cast<int>(civil.date.year()), 4, '-');
        write(static_cast<unsigned>(civil.date.month()), 2, '-');
        write(static_cast<unsigned>(civil.date.day()), 2, 'T');
        write(civil.secondOfDay / 3600, 2, ':');
        write(civil.secondOfDay / 60 % 60, 2, ':');
        write(civil.secondOfDay % 60, 2, '.');
        if (decimals > 0)
            at = writeDigits(at, civil.nanosecond, 9) - 9 + decimals;
        else
            --at;
        const int offset = isZero(t.instant) ? 0 : t.offsetSeconds;
        const int minutes = std::abs(offset) / 60;
        *at++ = offset == 0 ? 'Z' : offset < 0 ? '-' : '+';
        if (offset != 0) {
            write(minutes / 60, 2, ':');
            at = writeDigits(at, minutes % 60, 2);
        }
        return {text.data(), at};
    }

} // namespace

Result<ZonedTime> parseRfc3339(std::string_view text) { return parseGoTime("2006-01-02T15:04:05Z07:00", text); }

Result<ZonedTime> parseApiDateTime(std::string_view text)
{
    static constexpr std::array<std::string_view, 7> layouts{"2006-01-02T15:04:05.000000Z0700", "2006-01-02T15:04:05.000Z0700",
        "2006-01-02T15:04:05Z07:00", "2006-01-02T15:04:05", "2006-01-02T15:04Z", "2006-01-02T15:04",
        "2006-01-02 15:04:05"};
    for (const auto layout : layouts) {
        auto parsed = parseGoTime(layout, text);
        if (parsed || layout == layouts.back())
            return parsed;
    }
    return ZonedTime{};
}

std::string formatRfc3339Nano(ZonedTime t)
{
    int decimals = 9;
    for (auto rest = civilTime(t).nanosecond; decimals > 0 && rest % 10 == 0; rest /= 10)
        --decimals;
    return format(t, decimals);
}

std::string formatRfc3339Nano(Time t) { return formatRfc3339Nano(ZonedTime{t, 0}); }

std::string formatRfc3339Milli(ZonedTime t) { return format(t, 3); }

std::string formatRfc3339Milli(Time t) { return formatRfc3339Milli(ZonedTime{t, 0}); }

} // namespace halab
