#pragma once

#include "alertmanager/defaults.h"
#include "base/time.h"

namespace halab::lab {

/// The intervals that determine alert timing, read from the nodes' configuration and flags. Unset values have the
/// upstream defaults.
struct AlertingIntervals {
    Duration scrape = std::chrono::minutes{1};
    Duration evaluation = std::chrono::minutes{1};
    Duration holdDuration{}; ///< The `for` of the first alerting rule.
    Duration groupWait = std::chrono::seconds{30};
    Duration groupInterval = std::chrono::minutes{5};
    Duration peerTimeout = alertmanager::defaultPeerTimeout;

    /// Returns the worst-case time until a rule evaluation sees that a target is down.
    Duration detectionDelayMax() const { return scrape + evaluation; }
};

} // namespace halab::lab
