#include "drill/excuses.h"

#include "alertmanager/defaults.h"
#include "base/ranges.h"
#include "drill/words.h"

#include <algorithm>

namespace halab::lab::drill {

namespace excuses_detail {

constexpr Duration gossipTakes = std::chrono::seconds{1}; ///< Five default gossip intervals.
/// A cut link counts as unused if nothing is sent over it within this time. A later send may fail too late for a rule
/// to report it within deliveryDeadline.
constexpr Duration firstUseMax = std::chrono::minutes{5};

} // namespace excuses_detail

Excuses::Excuses(const Scenario& scenario, const Run& run, const Seen& seen, const Names& listeners)
    : m_scenario(scenario)
    , m_run(run)
    , m_seen(seen)
    , m_listeners(listeners)
    , m_damage(scenario.cluster, run.failures)
    , m_prometheus(nodesOf(scenario.cluster, NodeKind::Prometheus))
    , m_alertmanagers(nodesOf(scenario.cluster, NodeKind::Alertmanager))
{
}

bool Excuses::has(Failure::Kind kind) const
{
    return std::ranges::find(m_run.failures, kind, &Failure::kind) != m_run.failures.end();
}

/// Ignores servers that a scheduler may have placed on one machine, because an anti-affinity rule would separate them.
bool Excuses::isOnlyMachine() const
{
    return std::ranges::any_of(m_run.failures, [&](const Failure& failure) {
        const Damage damage(m_scenario.cluster, {failure});
        const auto isThere = [&](const std::string& node) {
            return damage.killed.contains(node) && !nodeNamed(m_scenario.cluster, node)->mayShareMachine;
        };
        return failure.kind == Failure::Kind::MachineOff && std::ranges::all_of(m_prometheus, isThere) &&
            std::ranges::all_of(m_alertmanagers, isThere);
    });
}

bool Excuses::isFed(const std::string& alertmanager) const
{
    return std::ranges::any_of(m_prometheus,
        [&](const std::string& node) { return !m_damage.away.contains(node) && !m_damage.isCut(node, alertmanager); });
}

/// Applies only to pairs of failures: after a single failure, a second Prometheus would still deliver the alerts.
bool Excuses::isOneStarved() const
{
    return m_run.failures.size() > 1 &&
        !std::ranges::all_of(m_alertmanagers, [&](const std::string& node) { return isFed(node); });
}

bool Excuses::hasWayTo(const std::string& receiver) const
{
    return std::ranges::any_of(
        m_alertmanagers, [&](const std::string& node) { return isFed(node) && m_damage.joins(node, receiver); });
}

bool Excuses::isGossipCut() const
{
    const auto isApart = [&](const auto& ends) {
        return containsValue(m_alertmanagers, ends.first) && containsValue(m_alertmanagers, ends.second);
    };
    return has(Failure::Kind::BlockUdp) || std::ranges::any_of(m_damage.cut, isApart);
}

Duration Excuses::delayOf(const std::string& receiver) const
{
    for (const Failure& failure : m_run.failures)
        if (failure.kind == Failure::Kind::SlowReceiver && failure.names.front() == receiver)
            return failure.span;
    return {};
}

bool Excuses::isSenderLost(const Notification& first) const
{
    const auto isClose = [&](Duration at) {
        return at >= first.at - excuses_detail::gossipTakes &&
            at <= first.at + delayOf(first.node) + excuses_detail::gossipTakes;
    };
    for (const Failure& failure : m_run.failures)
        if (failure.kind == Failure::Kind::RestartInTurn && containsValue(failure.names, first.sender))
            return isClose(
                m_run.at + (std::ranges::find(failure.names, first.sender) - failure.names.begin()) * failure.span);
    return (m_damage.away.contains(first.sender) || m_damage.isCut(first.sender, first.node)) && isClose(m_run.at);
}

/// The peer waits of two senders can end together if one of them receives its alerts late, because it has restarted or
/// is cut off from a Prometheus.
bool Excuses::doTurnsMeet(const Harm& harm) const
{
    const auto isFedLate = [&](const std::string& sender) {
        const auto isMissed = [&](const std::string& node) { return m_damage.isCut(node, sender); };
        return m_damage.away.contains(sender) || has(Failure::Kind::RestartInTurn) ||
            std::ranges::any_of(m_prometheus, isMissed);
    };
    return harm.wrong.sender != harm.earlier.sender && harm.wrong.at - harm.earlier.at <= excuses_detail::gossipTakes &&
        (isFedLate(harm.wrong.sender) || isFedLate(harm.earlier.sender));
}

Excuse Excuses::ofLoss(const Harm& harm) const
{
    if (m_damage.refusing.contains(harm.wrong.node))
        return Excuse::ReceiverRefuses;
    return m_run.failures.size() > 1 && !hasWayTo(harm.wrong.node) ? Excuse::NoWayLeft : Excuse::None;
}

/// One copy per Alertmanager can be unavoidable. Further copies come from retries, which depend on the configuration.
Excuse Excuses::ofCopies(const Harm& harm) const
{
    const bool isFew = harm.copies <= std::max<std::ptrdiff_t>(std::ssize(m_alertmanagers), 2);
    if (isFew && isGossipCut())
        return Excuse::GossipCut;
    if (isOneStarved())
        return Excuse::NoAlertsLeft;
    if (!isFew)
        return Excuse::None;
    if (isSenderLost(harm.earlier))
        return Excuse::SenderLost;
    if (doTurnsMeet(harm))
        return Excuse::TurnsMeet;
    const bool isSlow = delayOf(harm.earlier.node) >= alertmanager::defaultPeerTimeout;
    return isSlow && harm.wrong.sender != harm.earlier.sender ? Excuse::SlowReceiver : Excuse::None;
}

/// A restarted server is expected to rejoin cleanly. A server that never stopped cannot know what it has missed, so it
/// is exempt.
Excuse Excuses::ofEnd(Promise promise) const
{
    const auto isKilled = [&](const std::string& node) { return m_damage.killed.contains(node); };
    if (promise != Promise::Truthful && std::ranges::all_of(m_alertmanagers, isKilled))
        return Excuse::NotSavedYet;
    if (isOnlyMachine())
        return Excuse::OnlyMachine;
    return m_damage.killed.empty() && !has(Failure::Kind::Stop) ? Excuse::FailureEnds : Excuse::None;
}

Excuse Excuses::ofSilence() const
{
    const bool isWorking = std::ranges::any_of(
        m_alertmanagers, [&](const std::string& node) { return isFed(node) && !m_damage.gone.contains(node); });
    if (!isWorking) // a missing heartbeat would reveal the failure
        return Excuse::None;
    const auto canBeTold = [&](const std::string& node) { return !m_damage.refusing.contains(node) && hasWayTo(node); };
    if (std::ranges::none_of(m_listeners, canBeTold) && (m_run.failures.size() > 1 || !m_damage.refusing.empty()))
        return Excuse::NoReceiverLeft;
    Excuse out = Excuse::None;
    for (const Failure& failure : m_run.failures) {
        const auto isStuck = [&](const Notification& one) {
            return one.sender == failure.names.front() && one.node.empty() && one.at >= m_run.at &&
                one.at < m_run.at + excuses_detail::firstUseMax;
        };
        const NodeSpec* end = nodeNamed(m_scenario.cluster, failure.names.back());
        const bool isToReceiver =
            failure.kind == Failure::Kind::Cut && end != nullptr && end->kind == NodeKind::Receiver;
        if (failure.kind == Failure::Kind::BlockUdp)
            out = Excuse::HiddenByTcp;
        else if (isToReceiver && std::ranges::none_of(m_seen.notifications, isStuck))
            out = Excuse::LinkUnused;
        else if (!Damage(m_scenario.cluster, {failure}).gone.empty() || m_run.failures.size() == 1)
            return Excuse::None;
    }
    return out;
}

Excuse Excuses::of(Promise promise, const Harm& harm) const
{
    if (m_run.failures.empty())
        return Excuse::None;
    if (promise == Promise::Noticed)
        return ofSilence();
    if (harm.isAfterwards)
        return ofEnd(promise);
    if (isOnlyMachine())
        return Excuse::OnlyMachine;
    switch (promise) {
    case Promise::Notified:
    case Promise::InTime:
        return ofLoss(harm);
    case Promise::Once:
        return ofCopies(harm);
    case Promise::Truthful:
        return m_run.failures.size() > 1 && !isFed(harm.wrong.sender) ? Excuse::NoAlertsLeft : Excuse::None;
    case Promise::Silenced:
    case Promise::Noticed:
        break;
    }
    const bool isNew = m_scenario.alerts[*harm.alert].part == TestAlert::Part::SilencedLater;
    return isNew && isGossipCut() ? Excuse::GossipCut : Excuse::None;
}

} // namespace halab::lab::drill
