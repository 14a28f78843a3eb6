#pragma once

// Follows the trace to tell over which links traffic arrives. The topology view colours only those links.

#include "exercise/cluster_view.h"
#include "host/trace.h"
#include "tracking/alert_history.h"

#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace halab::tracking {

/// Traffic arrives over a link from a delivery until an attempt fails, the link is cut, or one of its ends stops
/// running. Alerts also stop arriving when their sender has none left, or has not renewed them in time. A load balancer
/// passes traffic on only while it gets some.
class LinkDeliveries {
public:
    /// Must be called for each trace event, in order.
    void onEvent(const Event& event);
    /// Forgets the deliveries over links that are not in `links`, which a new configuration has removed.
    void retainLinks(const std::vector<lab::LinkView>& links);
    bool isArriving(const lab::LinkView& link, Time now, const AlertHistory& alerts) const;

private:
    using LinkKey = std::tuple<std::string, std::string, lab::LinkLayer>;

    struct Deliveries {
        Time lastAt = zeroTime;
        /// For an alert link: when each alert that last arrived as firing expires, by fingerprint.
        std::map<std::string, Time> firingAlerts;
        /// For an alert link: the time within which the sender has promised to renew its latest firing alert.
        Duration validity = Duration::max();
        bool knowsAlerts = false; ///< False if the receiving end does not report single alerts.
        std::string origin; ///< For a link from a load balancer: the node whose request it passed on last.
    };

    static LinkKey keyOf(const std::string& from, const std::string& to, lab::LinkLayer layer);
    Deliveries& noteDelivery(const std::string& from, const std::string& to, lab::LinkLayer layer, Time at);
    void noteAlert(const Event& event);
    void noteForwardedRequest(const Event& event);
    /// Forgets the deliveries between `node` and `peer`, or between `node` and any node if `peer` is empty.
    void forgetDeliveries(const std::string& node, const std::string& peer);

    std::map<LinkKey, Deliveries> m_links;
    std::map<std::string, Duration> m_clockOffsets; ///< By node.
};

} // namespace halab::tracking
