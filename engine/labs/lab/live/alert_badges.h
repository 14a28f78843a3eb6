#pragma once

// Derives a server's alert counts and its badge from the status of its alerts. SessionView uses it for each snapshot.

#include "base/json.h"
#include "exercise/cluster_view.h"
#include "host/trace.h"

namespace halab::lab {

/// Parses the response of a real program to GET /api/v1/alerts or /api/v2/alerts.
model::HeldAlerts parseApiAlerts(const json::Value& response);

/// Sets the numbers of pending and firing alerts. Reads the API's `response` only if NodeView::alerts is incomplete.
void countHeldAlerts(NodeView& node, const json::Value& response);

/// Sets the badge of a Prometheus. Returns the time at which it changes without an event, or Time::max().
Time fillPrometheusBadge(NodeView& node, Time now);
/// Sets the badge of an Alertmanager: its wait for the peers, or else what became of the newest alert. `lastSent` is
/// its last notification since it started, or nullptr.
void fillAlertmanagerBadge(NodeView& node, Time now, const Event* lastSent);

/// Gives the badge of a Prometheus that fires only its heartbeat to each Alertmanager that has only that alert, unless
/// it mutes the alert or fails to send it.
void markHealthyHeartbeats(std::vector<NodeView>& nodes);

} // namespace halab::lab
