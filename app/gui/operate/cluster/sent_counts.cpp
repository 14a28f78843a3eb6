#include "gui/operate/cluster/sent_counts.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <map>

namespace halab::app {

void SentCounts::addEvents(const std::vector<Event>& events)
{
    constexpr std::size_t retainedMax = 5000;
    for (const Event& event : events)
        if (event.kind == kind::notificationSent && event.fieldInteger("firing") > 0)
            m_sent.push_back({.at = event.at,
                .group = event.fieldText("group"),
                .integration = event.fieldText("receiver") + "/" + event.fieldText("integration")});
    while (m_sent.size() > retainedMax)
        m_sent.pop_front();
}

int SentCounts::count(const std::vector<std::string>& groups, Time since, Time until) const
{
    std::map<std::string, int> counts;
    int highest = 0;
    for (const Notification& notification : m_sent)
        if (notification.at >= since && notification.at <= until &&
            std::ranges::find(groups, notification.group) != groups.end())
            highest = std::max(highest, ++counts[notification.group + "\n" + notification.integration]);
    return highest;
}

} // namespace halab::app
