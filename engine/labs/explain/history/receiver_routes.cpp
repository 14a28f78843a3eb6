#include "explain/history/receiver_routes.h"

#include "explain/history/group_history.h"
#include "tracking/group_key.h"

namespace halab::explain {

void ReceiverRoutes::addTarget(const NotificationTarget& target)
{
    if (!target.group.empty() && !target.receiver.empty())
        m_receivers[tracking::routeOfGroup(target.group)].insert(target.receiver);
}

Certainty ReceiverRoutes::leadsTo(const std::string& group, const std::string& receiver) const
{
    const auto route = m_receivers.find(tracking::routeOfGroup(group));
    if (route == m_receivers.end() || receiver.empty())
        return Certainty::Unknown;
    return route->second.contains(receiver) ? Certainty::Yes : Certainty::No;
}

} // namespace halab::explain
