#pragma once

// The one interpretation of a trace: which alerts and silences each node holds, what each link carries, and what each
// receiver has got. The session's snapshots, the cards, the story and the sequence diagram ask it, so that they agree.
// Each of its parts has a size limit, so a lab can run all day.

#include "tracking/alert_history.h"
#include "tracking/delivery_tracker.h"
#include "tracking/gossip_history.h"
#include "tracking/link_deliveries.h"
#include "tracking/notification_history.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::tracking {

class AlertingModel {
public:
    /// What one event has changed. The pointers are valid until the next event.
    struct Update {
        DeliveryTracker::EventContext pipeline = {};
        /// The notification that the event has added or reclassified, or nullptr.
        const ClassifiedNotification* notification = nullptr;
        bool isNewAlert = false; ///< See AlertHistory::add().
    };

    /// Must be called for each trace event, in order.
    Update add(const Event& event);
    /// Forgets the traffic of the links that are not in `links`, which a new configuration has removed.
    void retainLinks(const std::vector<lab::LinkView>& links) { m_links.retainLinks(links); }

    const AlertHistory& alerts() const { return m_alerts; }
    const GossipHistory& gossip() const { return m_gossip; }
    const DeliveryTracker& deliveries() const { return m_deliveries; }
    const NotificationHistory& notifications() const { return m_notifications; }

    /// Returns the alerts that `node` held at `moment`, with the effect of its silences. Requires
    /// AlertHistory::isComplete().
    model::HeldAlerts alertsAt(const std::string& node, Time moment) const;
    /// Returns true if traffic arrives over `link`. `now` must not be before the latest event.
    bool isArriving(const lab::LinkView& link, Time now) const { return m_links.isArriving(link, now, m_alerts); }

private:
    AlertHistory m_alerts;
    GossipHistory m_gossip;
    DeliveryTracker m_deliveries;
    LinkDeliveries m_links;
    NotificationHistory m_notifications;
};

} // namespace halab::tracking
