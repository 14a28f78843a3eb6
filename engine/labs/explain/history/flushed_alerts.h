#pragma once

// Infers which alerts a flush contained. The group.flush event lists at most 20 of them, and none in early recordings.
// An alert is assumed to belong to a group if it has all the group's labels.

#include "explain/history/cluster_history.h"
#include "host/trace.h"

#include <map>
#include <string>
#include <vector>

namespace halab::explain {

/// Tracks the alerts of one Alertmanager since its start.
class FlushedAlertTracker {
public:
    /// Records an alert.received event and returns its alert.
    AlertRef onAlertReceived(const Event& event);
    /// Records a group.flush event and returns the inferred alerts, sorted. Returns an empty list if the inferred
    /// alerts do not match the event's counts.
    std::vector<AlertRef> onGroupFlush(const Event& event);

private:
    struct Alert {
        AlertRef ref; ///< The alert's name, fingerprint and most recently received state.
        std::map<std::string, std::string> labels;
        EventId lastReceivedEvent = 0;
    };
    struct Flush {
        EventId event = 0;
        std::vector<AlertRef> alerts;
    };

    std::map<std::string, Alert> m_alerts; ///< The alerts that the Alertmanager has received, by fingerprint.
    std::map<std::string, Flush> m_flushes; ///< The last flush of each group, by group key.
};

} // namespace halab::explain
