#include "base/timezone.h"

#include "base/zones.h"

namespace halab {

namespace {

bool isUtc(std::string_view name) { return name.empty() || name == "UTC"; }

std::int64_t secondsOf(std::chrono::sys_seconds t) { return t.time_since_epoch().count(); }

/// Midnight of a month's first day. Where clocks skip or repeat it, Go's time.Date chooses in this way, too.
std::int64_t monthStart(std::string_view zone, std::chrono::year_month month)
{
    const auto local = secondsOf(std::chrono::sys_days{month / 1});
    return local - zones::utcOffset(zone, local - zones::utcOffset(zone, local));
}

int hoursOfMonth(std::string_view zone, std::chrono::year_month month)
{
    const auto seconds = monthStart(zone, month + std::chrono::months{1}) - monthStart(zone, month);
    return static_cast<int>(seconds / 3600);
}

} // namespace

Status checkTimeZone(std::string_view name)
{
    if (isUtc(name))
        return {};
    if (name.find("..") != std::string_view::npos || name.front() == '/' || name.front() == '\\')
        return fail(ErrorKind::InvalidInput, "time: invalid location name");
    if (zones::isKnown(name))
        return {};
    return fail(ErrorKind::InvalidInput, "unknown time zone " + std::string(name));
}

LocalTime localTime(Time t, std::string_view zone)
{
    auto whole = std::chrono::floor<std::chrono::seconds>(t);
    if (isUtc(zone) || !zones::isKnown(zone))
        zone = {};
    else
        whole += std::chrono::seconds{zones::utcOffset(zone, secondsOf(whole))};
    const auto day = std::chrono::floor<std::chrono::days>(whole);
    const std::chrono::year_month_day date{day};
    const std::chrono::hh_mm_ss clock{whole - day};
    const auto last = date.year() / date.month() / std::chrono::last;
    return {
        .year = static_cast<int>(date.year()),
        .month = static_cast<int>(static_cast<unsigned>(date.month())),
        .day = static_cast<int>(static_cast<unsigned>(date.day())),
        .hour = static_cast<int>(clock.hours().count()),
        .minute = static_cast<int>(clock.minutes().count()),
        .second = static_cast<int>(clock.seconds().count()),
        .weekday = static_cast<int>(std::chrono::weekday{day}.c_encoding()),
        .hoursInMonth = zone.empty() ? static_cast<int>(static_cast<unsigned>(last.day())) * 24
                                     : hoursOfMonth(zone, date.year() / date.month()),
    };
}

ZoneOffset zoneOffset(Time t, std::string_view zone)
{
    if (isUtc(zone) || !zones::isKnown(zone))
        return {};
    const auto moment = secondsOf(std::chrono::floor<std::chrono::seconds>(t));
    return {zones::utcOffset(zone, moment), zones::abbreviation(zone, moment)};
}

} // namespace halab
