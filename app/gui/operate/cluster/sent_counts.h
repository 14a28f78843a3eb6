#pragma once

// Counts the notifications sent for an alert, from the notification events of its aggregation groups.

#include "base/time.h"
#include "host/trace.h"

#include <deque>
#include <string>
#include <vector>

namespace halab::app {

class SentCounts {
public:
    void addEvents(const std::vector<Event>& events);
    void clear() { m_sent.clear(); }

    /// Counts the firing notifications for `groups` between `since` and `until`. If there are several groups or
    /// integrations, returns the highest count of any one pair.
    int count(const std::vector<std::string>& groups, Time since, Time until) const;

private:
    struct Notification {
        Time at = zeroTime;
        /// The group key, and "receiver/integration".
        std::string group, integration;
    };
    std::deque<Notification> m_sent;
};

} // namespace halab::app
