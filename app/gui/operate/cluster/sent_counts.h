#pragma once

// Estimates how often an alert was notified, by counting the notifications of its aggregation groups. Does not check
// that a notification contained that alert. Retains the latest 5000 notifications.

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

    /// Counts the firing notifications for `groups` between `since` and `until`. Each combination of group and
    /// integration is counted separately, and the highest count is returned.
    int count(const std::vector<std::string>& groups, Time since, Time until) const;

private:
    struct Notification {
        Time at = zeroTime;
        /// `group` is the alert group's key. `integration` has the form "receiver/integration".
        std::string group, integration;
    };
    std::deque<Notification> m_sent;
};

} // namespace halab::app
