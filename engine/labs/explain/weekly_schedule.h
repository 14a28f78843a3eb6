#pragma once

// Computes in which minutes of an ordinary week a route notifies. Used by `halab check` and the drill.

#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/route.h"

#include <bitset>
#include <string>

namespace halab::explain {

struct WeeklySchedule {
    static constexpr std::size_t minutesPerDay = 24 * 60;

    std::bitset<7 * minutesPerDay> minutes = {}; ///< Counted from Monday 00:00.
    std::string zone = {}; ///< The time zone that all intervals of the configuration share, or else "UTC".
};

/// Returns when the time intervals of `route` let it notify. An interval that is limited to certain dates is an
/// exception, such as a holiday: it can activate the route, but does not mute it.
WeeklySchedule findActiveMinutes(const alertmanager::Config& config, const alertmanager::Route& route);

/// Returns a text such as "Mon-Fri 08:00-20:00, Sat UTC".
std::string formatSchedule(const WeeklySchedule& schedule);

} // namespace halab::explain
