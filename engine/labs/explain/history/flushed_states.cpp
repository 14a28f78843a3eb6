#include "explain/history/flushed_states.h"

#include "explain/history/cluster_timeline.h"
#include "explain/history/received_alerts.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <utility>

namespace halab::explain {

namespace {

/// Prometheus lets an alert end four resend delays after it was last sent. The default of resolve_timeout is longer.
constexpr Duration alertLifetimeMin = std::chrono::minutes{4};
constexpr Duration flushTimeTolerance = std::chrono::seconds{2};

/// A flush, with its neighbours in the same group on the same Alertmanager.
struct FlushInSeries {
    const HistoryEvent* previous = nullptr;
    const HistoryEvent* next = nullptr;
    const HistoryEvent* sent = nullptr; ///< The first notification that followed it.
};

std::map<const HistoryEvent*, FlushInSeries> linkFlushes(const ClusterHistory& clusterHistory)
{
    std::map<const HistoryEvent*, FlushInSeries> out;
    std::map<std::pair<std::string, std::string>, const HistoryEvent*> latest; // by member and group
    for (const HistoryEvent& event : clusterHistory.events) {
        const bool lacksStates = !event.alerts.empty() && event.alerts.front().fingerprint.empty();
        if (event.kind == HistoryEventKind::Flushed && lacksStates) {
            const HistoryEvent* previous = std::exchange(latest[{event.member, event.target.group}], &event);
            out[&event].previous = previous;
            if (previous != nullptr)
                out[previous].next = &event;
        } else if (event.kind == HistoryEventKind::Sent) {
            if (const auto flush = latest.find({event.member, event.target.group});
                flush != latest.end() && out[flush->second].sent == nullptr)
                out[flush->second].sent = &event;
        }
    }
    return out;
}

/// Returns true if the group lost alerts at `flush`, as it does when it has notified that they are resolved: its next
/// flush is smaller, or does not come one group_interval later.
bool shrinksAfter(const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const HistoryEvent& flush,
    const FlushInSeries& series)
{
    if (series.previous == nullptr || series.sent == nullptr)
        return false;
    const Time due = flush.at + (flush.at - series.previous->at);
    if (series.next != nullptr && std::chrono::abs(series.next->at - due) <= flushTimeTolerance)
        return series.next->number < flush.number;
    const Time until = due + flushTimeTolerance;
    const auto interrupts = [&](HistoryEventKind kind) {
        return cluster.firstLifecycleEvent(kind, flush.member, series.previous->at, until) != nullptr;
    };
    return clusterHistory.members.at(flush.member).until > until && series.sent->at < due &&
        std::ranges::none_of(
            std::array{HistoryEventKind::Started, HistoryEventKind::Stopping, HistoryEventKind::ConfigLoaded},
            interrupts);
}

} // namespace

void inferFlushedAlerts(ClusterHistory& clusterHistory)
{
    const auto flushes = linkFlushes(clusterHistory);
    if (flushes.empty())
        return;
    const ClusterTimeline cluster(clusterHistory);
    const ReceivedAlertIndex received(clusterHistory);
    struct AlertUpdate {
        bool isFiring;
        Time at;
    };
    // By member and alert name, then by fingerprint.
    std::map<std::pair<std::string, std::string>, std::map<std::string, AlertUpdate>> updates;
    for (HistoryEvent& event : clusterHistory.events) {
        if (event.kind == HistoryEventKind::AlertReceived)
            for (const AlertRef& alert : event.alerts)
                updates[{event.member, alert.name}][alert.fingerprint] = {.isFiring = alert.isFiring, .at = event.at};
        const auto series = flushes.find(&event);
        if (series == flushes.end())
            continue;
        const Time previousFlushAt = series->second.previous != nullptr ? series->second.previous->at : Time::min();
        std::vector<AlertRef> alerts;
        for (const AlertRef& alert : event.alerts)
            for (const auto& [id, update] : updates[{event.member, alert.name}])
                if (update.isFiring || update.at > previousFlushAt)
                    alerts.push_back({.name = alert.name, .fingerprint = id, .isFiring = update.isFiring});
        if (std::cmp_not_equal(alerts.size(), event.number))
            continue;
        // A received "resolved" already explains why the group shrinks.
        if (std::ranges::all_of(alerts, &AlertRef::isFiring) &&
            shrinksAfter(clusterHistory, cluster, event, series->second))
            for (AlertRef& alert : alerts) {
                AlertUpdate& update = updates[{event.member, alert.name}][alert.fingerprint];
                // RepetitionFilter keeps only the last receipt before a notification, which may follow the flush.
                const auto later = received.updatesAfter(event, alert);
                if (event.at - update.at >= alertLifetimeMin && (later.empty() || later.front() > series->second.sent))
                    alert.isFiring = update.isFiring = false;
            }
        event.alerts = std::move(alerts);
        event.areAlertsInferred = clusterHistory.members[event.member].hasInferredStates = true;
    }
}

} // namespace halab::explain
