#pragma once

// How often the receivers were told of an alert: from what the Alertmanagers have sent for its groups.

#include "base/time.h"
#include "host/trace.h"

#include <deque>
#include <string>
#include <vector>

namespace halab::app {

class SentCounts {
public:
    void take(const std::vector<Event>& events);
    void clear() { m_sent.clear(); }

    /// Messages that said "firing" in these groups since then. Where several services are told, of the one that got
    /// most.
    int of(const std::vector<std::string>& groups, Time since, Time until) const;

private:
    struct Sent {
        Time at = zeroTime;
        std::string group, service;
    };
    std::deque<Sent> m_sent;
};

} // namespace halab::app
