#include "explain/history/flushed_alerts.h"

#include "explain/history/group_history.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace {

/// Returns `alerts` sorted, each with the state (firing or resolved) that it had at `flush`. The states passed in may
/// be stale, because an alert can expire without an update. They are overwritten if the flush has only firing or only
/// resolved alerts, and are kept otherwise. Returns an empty list if the result contradicts the flush's alert counts.
std::vector<AlertRef> applyFlushStates(std::vector<AlertRef> alerts, const Event& flush)
{
    const auto firing = field::firing(flush), resolved = field::resolved(flush);
    if (std::ssize(alerts) != firing + resolved)
        return {};
    if (firing == 0 || resolved == 0)
        for (auto& alert : alerts)
            alert.isFiring = firing > 0;
    if (std::ranges::count(alerts, true, &AlertRef::isFiring) != firing)
        return {};
    std::ranges::sort(alerts);
    return alerts;
}

} // namespace

AlertRef FlushedAlertTracker::onAlertReceived(const Event& event)
{
    const auto fingerprint = field::fingerprint(event);
    auto& alert = m_alerts[fingerprint];
    if (alert.labels.empty())
        alert.labels = tracking::parseGroupKey(":" + field::labels(event)).values;
    alert.ref = {.name = field::alertName(event),
        .fingerprint = fingerprint.substr(0, 7),
        .isFiring = !field::isResolved(event)};
    alert.lastReceivedEvent = event.id;
    return alert.ref;
}

std::vector<AlertRef> FlushedAlertTracker::onGroupFlush(const Event& event)
{
    const auto group = field::group(event);
    const auto labels = tracking::parseGroupKey(group).values;
    auto& last = m_flushes[group];
    // A group drops an alert that it has flushed as resolved, unless that flush failed or a reload followed.
    std::vector<AlertRef> matching, retained;
    for (const auto& [fingerprint, alert] : m_alerts) {
        if (!std::ranges::includes(alert.labels, labels))
            continue;
        matching.push_back(alert.ref);
        const AlertRef firing{.name = alert.ref.name, .fingerprint = alert.ref.fingerprint, .isFiring = true};
        if (alert.lastReceivedEvent > last.event || std::ranges::binary_search(last.alerts, firing))
            retained.push_back(alert.ref);
    }
    const bool containsAllMatching = std::ssize(matching) == field::alerts(event);
    last = {.event = event.id, .alerts = applyFlushStates(std::move(containsAllMatching ? matching : retained), event)};
    return last.alerts;
}

} // namespace halab::explain
