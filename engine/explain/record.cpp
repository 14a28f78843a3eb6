#include "explain/record.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace halab::explain {

/// Events are large, so this sorts their indexes and then moves each event only once.
void Record::sort()
{
    if (std::is_sorted(facts.begin(), facts.end(), [](const Fact& a, const Fact& b) { return a.at < b.at; }))
        return;
    std::vector<std::pair<Time, std::size_t>> places;
    places.reserve(facts.size());
    for (const auto& fact : facts)
        places.emplace_back(fact.at, places.size());
    std::sort(places.begin(), places.end());
    for (std::size_t first = 0; first < facts.size(); ++first) {
        if (places[first].second == first)
            continue;
        Fact held = std::move(facts[first]);
        auto to = first;
        for (; places[to].second != first; to = std::exchange(places[to].second, to))
            facts[to] = std::move(facts[places[to].second]);
        facts[to] = std::move(held);
        places[to].second = to;
    }
}

} // namespace halab::explain
