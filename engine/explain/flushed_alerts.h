#pragma once

// The event of a flush only counts its alerts. Which ones they are follows from what the Alertmanager has received:
// an alert is in the group whose labels it has.

#include "explain/record.h"
#include "host/trace.h"

#include <map>
#include <string>
#include <vector>

namespace halab::explain {

/// Of one Alertmanager, since its start.
class FlushedAlerts {
public:
    /// Takes an event alert.received, and returns its alert.
    AlertMark received(const Event& event);
    /// Takes an event group.flush, and returns its alerts in order; none where the numbers do not prove which they are.
    std::vector<AlertMark> flushed(const Event& event);

private:
    struct Alert {
        AlertMark mark; ///< as it was received last
        std::map<std::string, std::string> labels;
        EventId received = 0;
    };
    struct Flush {
        EventId event = 0;
        std::vector<AlertMark> alerts;
    };

    std::map<std::string, Alert> m_alerts; ///< by fingerprint
    std::map<std::string, Flush> m_flushes; ///< the last one of each group
};

} // namespace halab::explain
