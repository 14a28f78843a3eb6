#pragma once

// An index of the firing and resolved updates that each Alertmanager received for each alert.

#include "explain/history/cluster_history.h"

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// Returns true if the alert of an AlertReceived event is firing.
inline bool isFiringUpdate(const HistoryEvent& update) { return update.alerts.front().isFiring; }

class ReceivedAlertIndex {
public:
    using Updates = std::span<const HistoryEvent* const>;

    explicit ReceivedAlertIndex(const ClusterHistory& clusterHistory);

    /// Returns the updates of `alert` that `event.member` received before `event`, oldest first.
    Updates updatesBefore(const HistoryEvent& event, const AlertRef& alert) const;
    /// Returns the updates of `alert` that `event.member` received from `event` on, oldest first.
    Updates updatesAfter(const HistoryEvent& event, const AlertRef& alert) const;
    /// Returns the last update of `alert` that the Alertmanager `event.member` received before `event`, or nullptr.
    const HistoryEvent* lastUpdateBefore(const HistoryEvent& event, const AlertRef& alert) const;
    /// Returns the update that last changed the state of `alert` before `event`. Resends of the same state are skipped.
    /// Returns nullptr if there is no update, or if the change happened before `since`.
    const HistoryEvent* lastStateChange(
        const HistoryEvent& event, const AlertRef& alert, const HistoryEvent* since = nullptr) const;

private:
    Updates updatesOf(const std::string& member, const AlertRef& alert) const;

    /// The events in which an Alertmanager received an alert, keyed by Alertmanager name and alert.
    std::map<std::pair<std::string, std::string>, std::vector<const HistoryEvent*>> m_updates;
};

} // namespace halab::explain
