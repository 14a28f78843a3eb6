#include "explain/own_names.h"

#include <algorithm>
#include <map>
#include <string>

namespace halab::explain {

namespace own_names_detail {

/// The joins that a member logs between starting and loading its configuration.
struct Start {
    Fact* visit = nullptr; ///< An incoming peer connection before the first join, if any.
    std::vector<const Fact*> joins;
    std::map<std::string, int> timesTold;

    void take(Fact& fact)
    {
        if (fact.what == What::Visited && joins.empty())
            visit = &fact;
        if (fact.what == What::PeerSeen && ++timesTold[fact.peer] == 1)
            joins.push_back(&fact);
    }

    /// Overwrites `earlyConnection` with the member's own join, keeping its time.
    void end() const
    {
        const auto own = std::ranges::find_if(joins, [&](const Fact* join) { return timesTold.at(join->peer) == 1; });
        if (visit == nullptr || own == joins.end())
            return;
        const auto at = visit->at;
        *visit = **own;
        visit->at = at;
    }
};

} // namespace own_names_detail

void putOwnNamesFirst(std::vector<Fact>& facts)
{
    std::map<std::string, own_names_detail::Start> starts;
    for (auto& fact : facts) {
        if (fact.what == What::Started) {
            starts[fact.member] = {};
        } else if (const auto start = starts.find(fact.member); start != starts.end()) {
            start->second.take(fact);
            if (fact.what == What::ConfigLoaded)
                starts.extract(start).mapped().end();
        }
    }
    std::erase_if(facts, [](const Fact& fact) { return fact.what == What::Visited; });
}

} // namespace halab::explain
