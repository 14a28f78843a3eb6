#pragma once

// Builds and explains a ClusterHistory from a lab's trace.

#include "explain/history/cluster_history.h"
#include "explain/story.h"
#include "host/trace.h"

#include <functional>
#include <span>

namespace halab::explain {

/// Builds a ClusterHistory from a lab's event trace. The result is more complete than a history read from log files.
ClusterHistory readTrace(std::span<const Event> events);
/// Diagnoses the notifications in a lab's event trace. Each notification gets the same classification, such as
/// "duplicate", as in the topology view.
DiagnosisReport explainTrace(std::span<const Event> events);

/// Returns the kinds of events that readTrace() needs. A caller may omit all others. Gossip events are optional: they
/// only reveal a UDP block that an exercise has hidden.
std::vector<std::string_view> traceKinds();

/// The cause of one notification. This struct holds no pointers into the trace, so it stays valid after the trace is
/// destroyed.
struct NotificationCause {
    std::string name; ///< The identifier of the cause: one of the names or aliases that findCause() accepts.
    /// Texts for the user. `summary` names the cause in one sentence. `brief` says why the sender had no notification
    /// log entry, and may be empty. `advice` says what to do about the cause.
    std::string summary, brief, advice;
    /// If the notification is a repeat, the Alertmanager that sent the earlier notification.
    std::string previousSender;
};

/// Returns the cause that the “Why?” page gives for one notification. The notification is identified by its `sender`,
/// its delivery time `arrived` and a `targetFilter`. Returns std::nullopt if the notification is not found or needs no
/// explanation.
std::optional<NotificationCause> findNotificationCause(std::span<const Event> events, const std::string& sender,
    Time arrived, const std::function<bool(const NotificationTarget&)>& targetFilter);

} // namespace halab::explain
