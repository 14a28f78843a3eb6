#include "tracking/alerting_model.h"

#include "host/vocabulary.h"

#include <string_view>

namespace halab::tracking {

AlertingModel::Update AlertingModel::add(const Event& event)
{
    Update out;
    // Nine in ten events are of the first four kinds, so only the part that needs them gets them.
    if (const std::string_view eventKind = event.kind; eventKind == kind::gossipSend) {
        m_gossip.add(event);
    } else if (eventKind == kind::gossipReceive) {
        m_links.onEvent(event);
    } else if (eventKind == kind::log) {
        m_deliveries.onEvent(event);
    } else if (eventKind != kind::scrapeOk) {
        out.pipeline = m_deliveries.onEvent(event);
        out.notification = m_notifications.add(event, m_alerts);
        out.isNewAlert = m_alerts.add(event);
        m_gossip.add(event);
        m_links.onEvent(event);
    }
    return out;
}

model::HeldAlerts AlertingModel::alertsAt(const std::string& node, Time moment) const
{
    return m_alerts.alertsAt(node, moment, m_gossip);
}

} // namespace halab::tracking
