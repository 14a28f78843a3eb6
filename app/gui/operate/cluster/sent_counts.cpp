#include "gui/operate/cluster/sent_counts.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <map>

namespace halab::app {

void SentCounts::take(const std::vector<Event>& events)
{
    constexpr std::size_t keptMax = 5000;
    for (const Event& event : events)
        if (event.kind == kind::notificationSent && event.fieldInteger("firing") > 0)
            m_sent.push_back({.at = event.at,
                .group = event.fieldText("group"),
                .service = event.fieldText("receiver") + "/" + event.fieldText("integration")});
    while (m_sent.size() > keptMax)
        m_sent.pop_front();
}

int SentCounts::of(const std::vector<std::string>& groups, Time since, Time until) const
{
    std::map<std::string, int> counts;
    int most = 0;
    for (const Sent& one : m_sent)
        if (one.at >= since && one.at <= until && std::ranges::find(groups, one.group) != groups.end())
            most = std::max(most, ++counts[one.group + "\n" + one.service]);
    return most;
}

} // namespace halab::app
