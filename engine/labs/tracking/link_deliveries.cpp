#include "tracking/link_deliveries.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace halab::tracking {

using lab::LinkLayer, lab::LinkView;

namespace {

/// How long an alert link counts as used after it has carried only resolved alerts.
constexpr std::chrono::seconds resolvedDeliveryDuration{5};
constexpr std::size_t trackedLinksMax = 100'000, trackedAlertsPerLinkMax = 1000;

Duration clockOffsetOf(const Event& skew)
{
    constexpr double secondsMax = 3e8; // the event may come from a file
    const double offset = std::fmin(std::fmax(skew.fieldNumber("by_seconds"), -secondsMax), secondsMax);
    return std::chrono::round<Duration>(std::chrono::duration<double>(offset));
}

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
    const auto from = field::from(event);
    auto& deliveries = noteDelivery(from, event.node, LinkLayer::Alert, event.at);
    deliveries.knowsAlerts = true;
    auto& alerts = deliveries.firingAlerts;
    alerts.erase(field::fingerprint(event));
    if (!field::isFiring(event))
        return;
    Time expiry = Time::max();
    if (field::validFor.isIn(event)) {
        // The Alertmanager measures the validity by its own clock, but the sender renews the alert by another.
        const auto offsetOf = [&](const std::string& node) {
            return m_clockOffsets.contains(node) ? m_clockOffsets.at(node) : Duration::zero();
        };
        deliveries.validity = field::validFor(event) + offsetOf(event.node) -
            offsetOf(deliveries.origin.empty() ? from : deliveries.origin);
        expiry = event.at + deliveries.validity;
    }
    if (alerts.size() >= trackedAlertsPerLinkMax)
        alerts.erase(alerts.begin());
    alerts[field::fingerprint(event)] = expiry;
}

void LinkDeliveries::noteForwardedRequest(const Event& event)
{
    constexpr int firstErrorStatus = 400;
    if (!event.fieldText("path").ends_with("/alerts"))
        return;
    const auto from = field::from(event), to = field::to(event);
    if (event.fieldInteger("status") >= firstErrorStatus) {
        m_links.erase({event.node, to, LinkLayer::Alert});
        return;
    }
    auto& outgoing = noteDelivery(event.node, to, LinkLayer::Alert, event.at);
    outgoing.origin = from;
    const auto validity = outgoing.validity;
    auto& incoming = noteDelivery(from, event.node, LinkLayer::Alert, event.at);
    if (validity != Duration::max())
        incoming.validity = validity;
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
        noteDelivery(field::from(event), event.node, Gossip, event.at);
    else if (event.kind == kind::alertReceived)
        noteAlert(event);
    else if (event.kind == kind::alertPostOk)
        noteDelivery(event.node, field::to(event), Alert, event.at);
    else if (event.kind == kind::requestForwarded)
        noteForwardedRequest(event);
    else if (event.kind == kind::notificationReceived)
        noteDelivery(field::from(event), event.node, Notification, event.at);
    else if (event.kind == kind::remoteWriteOk)
        noteDelivery(event.node, field::to(event), Write, event.at);
    else if (event.kind == kind::alertPostFailed)
        m_links.erase({event.node, field::to(event), Alert});
    else if (event.kind == kind::notificationFailed)
        m_links.erase({event.node, field::to(event), Notification});
    else if (event.kind == kind::remoteWriteFailed || event.kind == kind::remoteWriteLost)
        m_links.erase({event.node, field::to(event), Write});
    else if (event.kind == kind::memberSuspected || event.kind == kind::memberFailed)
        m_links.erase(keyOf(event.node, event.fieldText("member"), Gossip));
    else if (event.kind == kind::linkChanged && event.fieldBool("cut"))
        forgetDeliveries(field::from(event), field::to(event));
    else if (event.kind == kind::nodeSkewed)
        m_clockOffsets[event.node] = clockOffsetOf(event);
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

bool LinkDeliveries::isArriving(const LinkView& link, Time now, const AlertHistory& alerts) const
{
    const auto found = m_links.find(keyOf(link.from, link.to, link.layer));
    if (found == m_links.end())
        return false;
    const auto& deliveries = found->second;
    if (!deliveries.origin.empty() && !m_links.contains({deliveries.origin, link.from, link.layer}))
        return false;
    if (link.layer != LinkLayer::Alert || now - deliveries.lastAt < resolvedDeliveryDuration)
        return true;
    const auto isUnexpired = [&](const auto& alert) { return now < alert.second; };
    const bool isRenewed = deliveries.knowsAlerts ? std::ranges::any_of(deliveries.firingAlerts, isUnexpired)
                                                  : now - deliveries.lastAt < deliveries.validity;
    return isRenewed && !alerts.hasStoppedSending(deliveries.origin.empty() ? link.from : deliveries.origin, now);
}

} // namespace halab::tracking
