#include "lab/live/newest_alert.h"

#include "host/vocabulary.h"

#include <utility>

namespace halab::lab {

void NewestAlert::onEvent(const Event& event)
{
    if (event.kind != kind::alertReceived)
        return;
    const auto fingerprint = event.fieldText("fingerprint"), status = event.fieldText("status");
    if (m_states.size() >= trackedAlertsMax)
        m_states.clear();
    // Prometheus resends its alerts, so only a change of status counts.
    const bool hasChanged = std::exchange(m_states[fingerprint], status) != status;
    if (hasChanged && status == "firing") {
        m_fingerprint = fingerprint;
        m_alertname = event.fieldText("alertname");
        m_instance = event.fieldText("instance");
        m_receivedBy.clear();
        m_firingEvent = event.id;
        m_resolvedEvent = 0;
    } else if (hasChanged && fingerprint == m_fingerprint) {
        m_resolvedEvent = event.id;
    }
    if (fingerprint == m_fingerprint && status == "firing")
        m_receivedBy.insert(event.node);
}

} // namespace halab::lab
