#pragma once

// Summarizes a receiver's notifications at any time in a run, for the phone that represents it in the topology view.
// A heartbeat counts as missing after twice its median interval.

#include "common/node_state/topology_state.h"
#include "tracking/notification_history.h"

#include <string>

namespace halab::app {

/// Returns the state of a receiver at `moment`. Notifications up to `countFrom` belong to earlier steps.
PhoneState makePhoneState(const tracking::NotificationHistory& history, const std::string& receiver, Time moment,
    bool expectsHeartbeat, Time countFrom = zeroTime);

} // namespace halab::app
