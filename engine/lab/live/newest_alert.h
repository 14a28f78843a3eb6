#pragma once

// Tracks the alert that most recently started firing in the cluster. Each Alertmanager's card shows how that
// Alertmanager handled this alert. A notification count alone would not show who sent the last notification.

#include "host/trace.h"

#include <map>
#include <set>
#include <string>

namespace halab::lab {

class NewestAlert {
public:
    void onEvent(const Event& event);

    /// Returns the ID of the event in which an Alertmanager first received the lab's newest alert as firing. Returns 0
    /// if no alert has fired yet.
    EventId firingEvent() const { return m_firingEvent; }
    const std::string& alertname() const { return m_alertname; }
    const std::string& instance() const { return m_instance; }
    /// Returns the event in which the alert was first received as resolved, or 0 if it is still firing.
    EventId resolvedEvent() const { return m_resolvedEvent; }
    /// Returns true if the Alertmanager `node` has received the alert since it started firing.
    bool wasReceivedBy(const std::string& node) const { return m_receivedBy.contains(node); }

private:
    static constexpr std::size_t trackedAlertsMax = 5000;

    /// The last seen status of each alert, "firing" or "resolved", by fingerprint.
    std::map<std::string, std::string> m_states;
    std::string m_fingerprint, m_alertname, m_instance;
    std::set<std::string> m_receivedBy;
    EventId m_firingEvent = 0, m_resolvedEvent = 0;
};

} // namespace halab::lab
