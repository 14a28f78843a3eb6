#include "lab/live/link_deliveries.h"

#include "host/vocabulary.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// How long an alert link counts as used after it has carried only resolved alerts.
constexpr std::chrono::seconds resolvedDeliveryDuration{5};
constexpr std::size_t trackedLinksMax = 100'000, trackedAlertsPerLinkMax = 1000;

bool interruptsNode(const Event& event)
{
    return event.kind == kind::nodeStarted || event.kind == kind::nodeStopped || event.kind == kind::nodeKilled ||
        event.kind == kind::nodePaused || event.kind == kind::nodeFailed;
}

} // namespace

/// Both directions of gossip share a key, because they are drawn as one line.
LinkDeliveries::LinkKey LinkDeliveries::keyOf(const std::string& from, const std::string& to, LinkLayer layer)
{
    return layer == LinkLayer::Gossip && to < from ? LinkKey{to, from, layer} : LinkKey{from, to, layer};
}

LinkDeliveries::Deliveries& LinkDeliveries::noteDelivery(
    const std::string& from, const std::string& to, LinkLayer layer, Time at)
{
    if (m_links.size() >= trackedLinksMax) // outside senders appear under their addresses
        m_links.clear();
    auto& deliveries = m_links[keyOf(from, to, layer)];
    deliveries.lastAt = at;
    return deliveries;
}

void LinkDeliveries::noteAlert(const Event& event)
{
    auto& deliveries = noteDelivery(event.fieldText("from"), event.node, LinkLayer::Alert, event.at);
    deliveries.knowsAlerts = true;
    if (event.fieldText("status") != "firing")
        deliveries.firingAlerts.erase(event.fieldText("fingerprint"));
    else if (deliveries.firingAlerts.size() < trackedAlertsPerLinkMax)
        deliveries.firingAlerts.insert(event.fieldText("fingerprint"));
}

void LinkDeliveries::noteForwardedRequest(const Event& event)
{
    constexpr int firstErrorStatus = 400;
    if (!event.fieldText("path").ends_with("/alerts"))
        return;
    const auto from = event.fieldText("from"), to = event.fieldText("to");
    if (event.fieldInteger("status") >= firstErrorStatus) {
        m_links.erase({event.node, to, LinkLayer::Alert});
        return;
    }
    noteDelivery(from, event.node, LinkLayer::Alert, event.at);
    noteDelivery(event.node, to, LinkLayer::Alert, event.at).origin = from;
}

void LinkDeliveries::forgetDeliveries(const std::string& node, const std::string& peer)
{
    std::erase_if(m_links, [&](const auto& entry) {
        const auto &from = std::get<0>(entry.first), &to = std::get<1>(entry.first);
        return (from == node && (peer.empty() || to == peer)) || (to == node && (peer.empty() || from == peer));
    });
}

void LinkDeliveries::onEvent(const Event& event)
{
    using enum LinkLayer;
    if (event.kind == kind::gossipReceive)
        noteDelivery(event.fieldText("from"), event.node, Gossip, event.at);
    else if (event.kind == kind::alertReceived)
        noteAlert(event);
    else if (event.kind == kind::alertPostOk)
        noteDelivery(event.node, event.fieldText("to"), Alert, event.at);
    else if (event.kind == kind::requestForwarded)
        noteForwardedRequest(event);
    else if (event.kind == kind::notificationReceived)
        noteDelivery(event.fieldText("from"), event.node, Notification, event.at);
    else if (event.kind == kind::remoteWriteOk)
        noteDelivery(event.node, event.fieldText("to"), Write, event.at);
    else if (event.kind == kind::alertPostFailed)
        m_links.erase({event.node, event.fieldText("to"), Alert});
    else if (event.kind == kind::notificationFailed)
        m_links.erase({event.node, event.fieldText("to"), Notification});
    else if (event.kind == kind::remoteWriteFailed || event.kind == kind::remoteWriteLost)
        m_links.erase({event.node, event.fieldText("to"), Write});
    else if (event.kind == kind::memberSuspected || event.kind == kind::memberFailed)
        m_links.erase(keyOf(event.node, event.fieldText("member"), Gossip));
    else if (event.kind == kind::linkChanged && event.fieldBool("cut"))
        forgetDeliveries(event.fieldText("from"), event.fieldText("to"));
    else if (interruptsNode(event))
        forgetDeliveries(event.node, {});
}

void LinkDeliveries::retainLinks(const std::vector<LinkView>& links)
{
    std::set<LinkKey> keys;
    for (const auto& link : links)
        keys.insert(keyOf(link.from, link.to, link.layer));
    std::erase_if(m_links, [&](const auto& entry) { return !keys.contains(entry.first); });
}

bool LinkDeliveries::isArriving(const LinkView& link, Time now) const
{
    const auto found = m_links.find(keyOf(link.from, link.to, link.layer));
    if (found == m_links.end())
        return false;
    const auto& deliveries = found->second;
    if (!deliveries.origin.empty() && !m_links.contains({deliveries.origin, link.from, link.layer}))
        return false;
    return !deliveries.knowsAlerts || !deliveries.firingAlerts.empty() ||
        now - deliveries.lastAt < resolvedDeliveryDuration;
}

void LinkDeliveries::fill(std::vector<LinkView>& links, Time now, bool tracesGossip) const
{
    for (auto& link : links)
        if (link.layer != LinkLayer::Scrape && (link.layer != LinkLayer::Gossip || tracesGossip))
            link.delivery = isArriving(link, now) ? LinkDelivery::Arriving : LinkDelivery::None;
}

} // namespace halab::lab
