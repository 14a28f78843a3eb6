#pragma once

// The alert that changed last in the whole cluster. An Alertmanager's card says what it has done about this one: a
// number alone would hide which of them has sent the last notification.

#include "host/trace.h"

#include <map>
#include <set>
#include <string>

namespace halab::lab {

class NewestAlert {
public:
    void note(const Event& event);

    /// The event with which it began to fire; 0 = no alert has fired yet.
    EventId firing() const { return m_firing; }
    const std::string& alertname() const { return m_alertname; }
    const std::string& instance() const { return m_instance; }
    /// The event with which it was resolved; 0 = it still fires.
    EventId resolved() const { return m_resolved; }
    /// An Alertmanager has received it since it fires.
    bool isKnownTo(const std::string& node) const { return m_knownTo.contains(node); }

private:
    static constexpr std::size_t alertsMax = 5000;

    std::map<std::string, std::string> m_states; ///< "firing" or "resolved", by fingerprint
    std::string m_newest, m_alertname, m_instance;
    std::set<std::string> m_knownTo;
    EventId m_firing = 0, m_resolved = 0;
};

} // namespace halab::lab
