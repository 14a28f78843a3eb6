#include "explain/flushed_alerts.h"

#include "explain/group_history.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace flushed_alerts_detail {

/// Sets the alerts' states from the flush's counts, because an alert can expire without an update. Uses the received
/// states only for a mixed flush. Returns an empty list if the counts do not match.
std::vector<AlertMark> withStates(std::vector<AlertMark> alerts, const Event& flush)
{
    const auto firing = flush.fieldInteger("firing"), resolved = flush.fieldInteger("resolved");
    if (std::ssize(alerts) != firing + resolved)
        return {};
    if (firing == 0 || resolved == 0)
        for (auto& alert : alerts)
            alert.isFiring = firing > 0;
    if (std::ranges::count(alerts, true, &AlertMark::isFiring) != firing)
        return {};
    std::ranges::sort(alerts);
    return alerts;
}

} // namespace flushed_alerts_detail

AlertMark FlushedAlerts::received(const Event& event)
{
    const auto fingerprint = event.fieldText("fingerprint");
    auto& alert = m_alerts[fingerprint];
    if (alert.labels.empty())
        alert.labels = readGroupKey(":" + event.fieldText("labels")).values;
    alert.mark = {.name = event.fieldText("alertname"),
        .id = fingerprint.substr(0, 7),
        .isFiring = event.fieldText("status") != "resolved"};
    alert.received = event.id;
    return alert.mark;
}

std::vector<AlertMark> FlushedAlerts::flushed(const Event& event)
{
    const auto group = event.fieldText("group");
    const auto labels = readGroupKey(group).values;
    auto& last = m_flushes[group];
    // A group drops an alert that it has flushed as resolved, unless that flush failed or a reload followed.
    std::vector<AlertMark> all, kept;
    for (const auto& [fingerprint, alert] : m_alerts) {
        if (!std::ranges::includes(alert.labels, labels))
            continue;
        all.push_back(alert.mark);
        const AlertMark firing{.name = alert.mark.name, .id = alert.mark.id, .isFiring = true};
        if (alert.received > last.event || std::ranges::binary_search(last.alerts, firing))
            kept.push_back(alert.mark);
    }
    const bool areAll = std::ssize(all) == event.fieldInteger("alerts");
    last = {.event = event.id, .alerts = flushed_alerts_detail::withStates(std::move(areAll ? all : kept), event)};
    return last.alerts;
}

} // namespace halab::explain
