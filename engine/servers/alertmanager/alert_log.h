#pragma once

// Writes the debug log lines about alerts in the same format as upstream Alertmanager. `halab explain` uses them to
// work out why a notification was sent twice, or not at all.

#include "alertmanager/alert.h"
#include "alertmanager/traits.h"
#include "host/trace.h"

#include <string>

namespace halab::alertmanager::alertlog {

void logReceived(Tracer& trace, const Alert& alert, Time now);
void logFlushing(Tracer& trace, const Traits& traits, const std::string& groupKey, const Alerts& alerts, Time now);
/// Logs the muted alerts, which are those in `alerts` but not in `unmuted`. `reason` is "silence" or "inhibition". Logs
/// nothing when emulating Alertmanager 0.25.
void logMutedAlerts(Tracer& trace, const Traits& traits, const Alerts& alerts, const Alerts& unmuted,
    const std::string& reason, Time now);
/// Logs that a time interval mutes a route. `condition` is "within mute" or "not within active".
void logMutedRoute(Tracer& trace, const Traits& traits, const std::string& condition, std::size_t alertCount);
/// Returns the log fields that describe `alerts`: a list such as "[InstanceDown[1d4ac79][active]]", or since 0.33 the
/// count per alert name.
Fields alertFields(const Traits& traits, const Alerts& alerts, Time now);

} // namespace halab::alertmanager::alertlog
