#pragma once

// The result of routing one alert through a deployment, as AlertingSetup computes it.

#include "base/time.h"
#include "model/labels.h"

#include <map>
#include <set>
#include <string>

namespace halab::exports {

/// What one receiver gets of an alert.
struct ReceiverDelivery {
    std::set<std::string> integrations = {}; ///< Their types. Empty if the receiver notifies nobody.
    std::size_t notificationCount = 0; ///< The aggregation groups of one Alertmanager that the alert is in.
    Duration repeatInterval{}; ///< The shortest time after which a notification is repeated.
    bool sendsResolved = true; ///< False only if all integrations are known not to.
};

struct AlertDelivery {
    std::set<model::Labels> alerts = {}; ///< As the Alertmanagers get them. Empty if relabelling drops them all.
    std::map<std::string, ReceiverDelivery> receivers = {};
    /// The matching routes. The numbers count DeployedRoute::flattened() of each of AlertingSetup::routers() in turn.
    std::set<std::size_t> routes = {};
    bool areRoutesKnown = false; ///< False without an Alertmanager, or if a matcher has a variable.
    bool isInhibited = false; ///< The heartbeat inhibits the alert, and so does at all times.
};

} // namespace halab::exports
