#include "explain/history/cluster_history.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace halab::explain {

/// Sorts the events by time. Events are large, so it sorts their indexes first and then moves each event only once.
void ClusterHistory::sort()
{
    if (std::ranges::is_sorted(events, {}, &HistoryEvent::at))
        return;
    std::vector<std::pair<Time, std::size_t>> order;
    order.reserve(events.size());
    for (const auto& event : events)
        order.emplace_back(event.at, order.size());
    std::ranges::sort(order);
    for (std::size_t first = 0; first < events.size(); ++first) {
        if (order[first].second == first)
            continue;
        HistoryEvent displaced = std::move(events[first]);
        auto to = first;
        for (; order[to].second != first; to = std::exchange(order[to].second, to))
            events[to] = std::move(events[order[to].second]);
        events[to] = std::move(displaced);
        order[to].second = to;
    }
}

} // namespace halab::explain
