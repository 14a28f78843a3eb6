#pragma once

// Follows the trace to tell over which links traffic arrives. SessionView puts the result into each snapshot, and the
// topology view colours only those links.

#include "exercise/cluster_view.h"
#include "host/trace.h"

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace halab::lab {

/// Traffic arrives over a link from a delivery until an attempt fails, the link is cut, or one of its ends stops
/// running. A load balancer passes traffic on only while it gets some.
class LinkDeliveries {
public:
    /// Must be called for each trace event, in order.
    void onEvent(const Event& event);
    /// Forgets the deliveries over links that are not in `links`, which a new configuration has removed.
    void retainLinks(const std::vector<LinkView>& links);
    /// Sets LinkView::delivery. `tracesGossip` is false for the real programs, which do not report their packets.
    void fill(std::vector<LinkView>& links, Time now, bool tracesGossip) const;

private:
    using LinkKey = std::tuple<std::string, std::string, LinkLayer>;

    struct Deliveries {
        Time lastAt = zeroTime;
        /// For an alert link: the fingerprints of the alerts that last arrived as firing.
        std::set<std::string> firingAlerts;
        bool knowsAlerts = false; ///< False if the receiving end does not report single alerts.
        std::string origin; ///< For a link from a load balancer: the node whose request it passed on last.
    };

    static LinkKey keyOf(const std::string& from, const std::string& to, LinkLayer layer);
    Deliveries& noteDelivery(const std::string& from, const std::string& to, LinkLayer layer, Time at);
    void noteAlert(const Event& event);
    void noteForwardedRequest(const Event& event);
    /// Forgets the deliveries between `node` and `peer`, or between `node` and any node if `peer` is empty.
    void forgetDeliveries(const std::string& node, const std::string& peer);
    bool isArriving(const LinkView& link, Time now) const;

    std::map<LinkKey, Deliveries> m_links;
};

} // namespace halab::lab
