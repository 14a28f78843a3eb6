#pragma once

// The one classifier of notifications. The live views, the diagnosis of traces and logs, and the drill each collect
// what their source shows about a notification, and classify() decides what it is to the person who receives it.

#include "base/time.h"

#include <optional>
#include <string>

namespace halab::explain {

enum class NotificationKind {
    Firing, ///< it has news, or nothing shows that it has none
    Resolved,
    Reminder, ///< its sender says that repeat_interval has passed
    Heartbeat, ///< of an alert with one of the names that are usual for that, such as Watchdog
    Duplicate, ///< it says the same as the one before it, and is no reminder that was due
    Outdated, ///< it says the opposite of the one before it, but was flushed earlier
    FalseResolved, ///< no Prometheus has resolved its alert, and one still has it pending or firing
    Failed, ///< an attempt that its sender saw fail
};

/// "duplicate", "out of date".
std::string wordOf(NotificationKind kind);
/// It arrived, and should not have.
bool isUnwanted(NotificationKind kind);

/// What is known about a notification that has arrived. "Previous" is the last one about its alerts at that receiver.
struct NotificationFacts {
    bool saysResolved = false;
    bool isAlertStillActive = false;
    bool isHeartbeat = false;
    bool isOvertaken = false; ///< It contradicts the previous notification, but was flushed earlier.
    bool repeatsPrevious = false;
    bool senderSaysReminder = false;
    bool senderKnewPrevious = false;
    Duration sincePrevious{};
    std::optional<Duration> sinceSameSender = {}; ///< The time since its sender's own last notification.
    std::optional<Duration> repeatInterval = {};
};

NotificationKind classify(const NotificationFacts& facts);

} // namespace halab::explain
