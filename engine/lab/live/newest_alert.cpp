#include "lab/live/newest_alert.h"

#include "host/vocabulary.h"

#include <utility>

namespace halab::lab {

void NewestAlert::note(const Event& event)
{
    if (event.kind != kind::alertReceived)
        return;
    const auto alert = event.fieldText("fingerprint"), status = event.fieldText("status");
    if (m_states.size() >= alertsMax)
        m_states.clear();
    // Prometheus resends its alerts, so only a change of status counts.
    const bool isNews = std::exchange(m_states[alert], status) != status;
    if (isNews && status == "firing") {
        m_newest = alert;
        m_alertname = event.fieldText("alertname");
        m_instance = event.fieldText("instance");
        m_knownTo.clear();
        m_firing = event.id;
        m_resolved = 0;
    } else if (isNews && alert == m_newest) {
        m_resolved = event.id;
    }
    if (alert == m_newest && status == "firing")
        m_knownTo.insert(event.node);
}

} // namespace halab::lab
