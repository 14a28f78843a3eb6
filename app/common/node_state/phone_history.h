#pragma once

// Reconstructs each receiver's notifications at any time in a run. The topology view shows them on a phone that
// represents the receiver. A heartbeat counts as missing after twice its median interval.

#include "common/node_state/topology_state.h"
#include "explain/notification_classifier.h"

#include <deque>
#include <map>
#include <string>

namespace halab::app {

class PhoneHistory {
public:
    /// Maximum number of notifications stored per receiver. The oldest are dropped, but still count towards the total.
    static constexpr std::size_t notificationsMax = 2000;
    static constexpr std::size_t notificationsShownMax = 5;

    void add(const Event& event);

    /// Returns the state of a receiver at `moment`. Notifications up to `countFrom` belong to earlier steps.
    PhoneState at(const std::string& receiver, Time moment, bool expectsHeartbeat, Time countFrom = zeroTime) const;

private:
    struct Entry {
        PhoneNotification notification;
        /// The number of notifications that the receiver had got so far, including this entry's notification.
        int receivedCount = 0;
    };
    using Entries = std::deque<Entry>;

    /// Returns the time of the last heartbeat if the next heartbeat is overdue at `moment`. Returns zeroTime otherwise,
    /// or if fewer than three heartbeats have arrived.
    static Time silentSince(const Entries& entries, const Entries::const_iterator& end, Time moment);

    std::map<std::string, Entries> m_entries; ///< The notification history of each receiver, keyed by receiver name.
    explain::NotificationClassifier m_classifier;
};

} // namespace halab::app
