#include "explain/weekly_schedule.h"

#include "base/i18n.h"
#include "base/text.h"

#include <array>
#include <set>
#include <vector>

namespace halab::explain {

namespace {

/// Returns the spans of one day as " 08:00-12:00 13:00-17:00".
std::string formatDaySpans(const WeeklySchedule& schedule, std::size_t day)
{
    constexpr std::size_t length = WeeklySchedule::minutesPerDay;
    const auto twoDigits = [](std::size_t number) { return std::to_string(100 + number).substr(1); };
    std::string out;
    bool wasActive = false;
    for (std::size_t minute = 0; minute <= length; ++minute) {
        const bool isActive = minute < length && schedule.minutes[day * length + minute];
        if (isActive != wasActive)
            out += (isActive ? " " : "-") + twoDigits(minute / 60) + ":" + twoDigits(minute % 60);
        wasActive = isActive;
    }
    return out;
}

} // namespace

WeeklySchedule findActiveMinutes(const alertmanager::Config& config, const alertmanager::Route& route)
{
    constexpr Time monday{std::chrono::seconds{1'767'571'200}}; // 5 January 2026
    std::set<std::string> zones;
    for (const auto* list : {&config.muteTimeIntervals, &config.timeIntervals})
        for (const auto& named : *list)
            for (const auto& interval : named.intervals)
                zones.insert(interval.location.empty() ? "UTC" : interval.location);
    WeeklySchedule out{.zone = zones.size() == 1 ? *zones.begin() : "UTC"};
    const auto apply = [&](const std::string& name, bool isActive) {
        const auto* named = config.timeInterval(name);
        for (std::size_t i = 0; named != nullptr && i < named->intervals.size(); ++i) {
            alertmanager::TimeInterval interval = named->intervals[i];
            if (!isActive && (interval.daysOfMonth || interval.months || interval.years))
                continue;
            interval.daysOfMonth = interval.months = interval.years = std::nullopt;
            if (zones.size() == 1)
                interval.location.clear();
            for (std::size_t minute = 0; minute < out.minutes.size(); ++minute)
                if (interval.contains(monday + std::chrono::minutes(static_cast<int>(minute))))
                    out.minutes[minute] = isActive;
        }
    };
    if (route.options().activeTimeIntervals.empty())
        out.minutes.set();
    for (const std::string& name : route.options().activeTimeIntervals)
        apply(name, true);
    for (const std::string& name : route.options().muteTimeIntervals)
        apply(name, false);
    return out;
}

std::string formatSchedule(const WeeklySchedule& schedule)
{
    const std::array days{I18n::tr("Mon"), I18n::tr("Tue"), I18n::tr("Wed"), I18n::tr("Thu"), I18n::tr("Fri"),
        I18n::tr("Sat"), I18n::tr("Sun")};
    std::vector<std::string> parts;
    for (std::size_t first = 0, last = 0; first < days.size(); first = ++last) {
        const std::string spans = formatDaySpans(schedule, first);
        while (last + 1 < days.size() && formatDaySpans(schedule, last + 1) == spans)
            ++last;
        if (!spans.empty())
            parts.push_back(
                days.at(first) + (last > first ? "-" + days.at(last) : "") + (spans == " 00:00-24:00" ? "" : spans));
    }
    return joined(parts) + " " + schedule.zone;
}

} // namespace halab::explain
