#include "explain/history/received_alerts.h"

#include <algorithm>

namespace halab::explain {

ReceivedAlertIndex::ReceivedAlertIndex(const ClusterHistory& clusterHistory)
{
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> fingerprintsByName; // by member and name
    for (const auto& event : clusterHistory.events) {
        if (event.kind != HistoryEventKind::AlertReceived || event.alerts.empty())
            continue;
        const auto& alert = event.alerts.front();
        auto& updates = m_updates[{event.member, alert.name + "\n" + alert.fingerprint}];
        if (updates.empty())
            fingerprintsByName[{event.member, alert.name}].push_back(alert.fingerprint);
        updates.push_back(&event);
    }
    // A flush may omit the fingerprint, so also index by name alone if the name is unique.
    for (const auto& [key, fingerprints] : fingerprintsByName) {
        const auto& [member, name] = key;
        if (fingerprints.size() == 1)
            m_updates.try_emplace({member, name + "\n"}, m_updates.at({member, name + "\n" + fingerprints.front()}));
    }
}

ReceivedAlertIndex::Updates ReceivedAlertIndex::updatesOf(const std::string& member, const AlertRef& alert) const
{
    const auto found = m_updates.find({member, alert.name + "\n" + alert.fingerprint});
    return found == m_updates.end() ? Updates() : Updates(found->second);
}

// Events are stored in one vector sorted by time, so pointers compare chronologically.

ReceivedAlertIndex::Updates ReceivedAlertIndex::updatesBefore(const HistoryEvent& event, const AlertRef& alert) const
{
    const auto updates = updatesOf(event.member, alert);
    return {updates.begin(), std::ranges::lower_bound(updates, &event)};
}

ReceivedAlertIndex::Updates ReceivedAlertIndex::updatesAfter(const HistoryEvent& event, const AlertRef& alert) const
{
    return updatesOf(event.member, alert).subspan(updatesBefore(event, alert).size());
}

const HistoryEvent* ReceivedAlertIndex::lastUpdateBefore(const HistoryEvent& event, const AlertRef& alert) const
{
    const auto updates = updatesBefore(event, alert);
    return updates.empty() ? nullptr : updates.back();
}

const HistoryEvent* ReceivedAlertIndex::lastStateChange(
    const HistoryEvent& event, const AlertRef& alert, const HistoryEvent* since) const
{
    const auto updates = updatesBefore(event, alert);
    const HistoryEvent* out = nullptr;
    for (auto it = updates.rbegin(); it != updates.rend() && isFiringUpdate(**it) == isFiringUpdate(*updates.back());
         ++it) {
        if (since != nullptr && *it < since)
            return nullptr;
        out = *it;
    }
    return out;
}

} // namespace halab::explain
