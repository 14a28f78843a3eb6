#pragma once

// The shared rules for classifying notifications. The live views, the diagnosis of traces and logs, and the drill each
// collect NotificationFacts from their source and call classify().

#include "base/time.h"

#include <optional>
#include <string>

namespace halab::tracking {

enum class NotificationKind {
    Firing, ///< A firing notification that is not known to be a repeat.
    Resolved,
    Reminder, ///< A repeat sent because repeat_interval has passed.
    Heartbeat, ///< A notification for an alert with a conventional heartbeat name, such as Watchdog.
    Duplicate, ///< Has the same content as the previous notification, and no reminder was due.
    /// A notification that arrived out of order. It contradicts the previously received notification, which came from a
    /// later flush.
    Outdated,
    /// A notification that wrongly says "resolved". No Prometheus has resolved the alert, and at least one Prometheus
    /// still has the alert pending or firing.
    FalseResolved,
    Failed, ///< An attempt that the sender recorded as failed.
};

/// Returns a translated label such as "duplicate" or "out of date".
std::string notificationKindText(NotificationKind kind);
/// Returns true for notifications that should not have arrived: duplicate, outdated or falsely resolved ones.
bool isUnwanted(NotificationKind kind);

/// The input of classify(): facts about one notification that has arrived. "Previous" means the last notification about
/// the same alerts at the same receiver.
struct NotificationFacts {
    bool saysResolved = false;
    bool isAlertStillActive = false;
    bool isHeartbeat = false;
    /// True if this notification arrived out of order: it contradicts the previous notification, but was flushed before
    /// it.
    bool isOvertaken = false;
    bool repeatsPrevious = false;
    bool senderSaysReminder = false;
    bool senderKnewPrevious = false;
    Duration sincePrevious{};
    /// The time since the previous notification from the same Alertmanager.
    std::optional<Duration> sinceSameSender = {};
    std::optional<Duration> repeatInterval = {};
};

NotificationKind classify(const NotificationFacts& facts);

} // namespace halab::tracking
