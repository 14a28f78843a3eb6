#include "explain/history/self_join.h"

#include <algorithm>
#include <map>
#include <string>

namespace halab::explain {

namespace {

/// The "peer joined" events that an Alertmanager logs directly after starting.
struct StartupJoins {
    /// The last incoming peer connection that was logged before the first "peer joined" event, or nullptr.
    HistoryEvent* earlyConnection = nullptr;
    std::vector<const HistoryEvent*> joins;
    std::map<std::string, int> joinCounts;

    void addEvent(HistoryEvent& event)
    {
        if (event.kind == HistoryEventKind::PeerConnected && joins.empty())
            earlyConnection = &event;
        if (event.kind == HistoryEventKind::PeerJoined && ++joinCounts[event.peer] == 1)
            joins.push_back(&event);
    }

    /// Makes the Alertmanager's self-join (the PeerJoined event that names the Alertmanager itself) the first join of
    /// its startup. Copies the self-join over `earlyConnection`, a peer connection logged before any join. The
    /// overwritten event keeps its timestamp. Does nothing if either event is missing.
    void end() const
    {
        const auto selfJoin =
            std::ranges::find_if(joins, [&](const HistoryEvent* join) { return joinCounts.at(join->peer) == 1; });
        if (earlyConnection == nullptr || selfJoin == joins.end())
            return;
        const auto at = earlyConnection->at;
        *earlyConnection = **selfJoin;
        earlyConnection->at = at;
    }
};

} // namespace

void moveSelfJoinsFirst(std::vector<HistoryEvent>& events)
{
    std::map<std::string, StartupJoins> starts;
    for (auto& event : events) {
        if (event.kind == HistoryEventKind::Started) {
            starts[event.member] = {};
        } else if (const auto start = starts.find(event.member); start != starts.end()) {
            start->second.addEvent(event);
            // Any other event ends the startup. Alertmanager 0.33 does not log that it loaded its first configuration.
            if (event.kind != HistoryEventKind::PeerJoined && event.kind != HistoryEventKind::PeerConnected)
                starts.extract(start).mapped().end();
        }
    }
    std::erase_if(events, [](const HistoryEvent& event) { return event.kind == HistoryEventKind::PeerConnected; });
}

} // namespace halab::explain
