#pragma once

// Learns which receivers each route leads to, from events that name both a group and a receiver. A group belongs to one
// route.

#include "explain/history/cluster_history.h"

#include <map>
#include <set>
#include <string>

namespace halab::explain {

class ReceiverRoutes {
public:
    void addTarget(const NotificationTarget& target);
    /// Returns whether the route of `group` leads to `receiver`, or Unknown if no receiver of that route is known.
    Certainty leadsTo(const std::string& group, const std::string& receiver) const;

private:
    std::map<std::string, std::set<std::string>> m_receivers; ///< The known receivers of each route, keyed by route.
};

} // namespace halab::explain
