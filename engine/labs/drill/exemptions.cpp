#include "drill/exemptions.h"

#include "alertmanager/defaults.h"
#include "drill/texts.h"

#include <algorithm>

namespace halab::drill {

namespace {

/// The time allowed for a gossip update to reach the other Alertmanagers: five default gossip intervals.
constexpr Duration gossipPropagationTime = std::chrono::seconds{1};
/// A failure drill treats a cut network link as unused if no node tries to send over it within this time. If the first
/// attempt comes later, an alerting rule may be unable to report the cut within deliveryDeadline.
constexpr Duration linkFirstUseMax = std::chrono::minutes{5};

} // namespace

Exemptions::Exemptions(
    const Scenario& scenario, const DrillRun& run, const RunResult& result, const DrillNodeNames& activeReceivers)
    : m_scenario(scenario)
    , m_run(run)
    , m_result(result)
    , m_activeReceivers(activeReceivers)
    , m_effects(scenario.cluster, run.failures)
    , m_prometheusServers(nodesOf(scenario.cluster, lab::NodeKind::Prometheus))
    , m_alertmanagers(nodesOf(scenario.cluster, lab::NodeKind::Alertmanager))
{
}

bool Exemptions::hasFailure(DrillFailure::Kind kind) const
{
    return std::ranges::contains(m_run.failures, kind, &DrillFailure::kind);
}

/// Returns true if the run switches off a machine that hosts all Prometheus servers and Alertmanagers. Returns false if
/// any of these servers only happens to share the machine (NodeSpec::mayShareMachine). An anti-affinity rule could
/// prevent that outage.
bool Exemptions::isOnlyMachineDown() const
{
    return std::ranges::any_of(m_run.failures, [&](const DrillFailure& failure) {
        const FailureEffects effects(m_scenario.cluster, {failure});
        const auto isKilledWithMachine = [&](const std::string& node) {
            return effects.killed.contains(node) && !nodeNamed(m_scenario.cluster, node)->mayShareMachine;
        };
        return failure.kind == DrillFailure::Kind::MachineOff &&
            std::ranges::all_of(m_prometheusServers, isKilledWithMachine) &&
            std::ranges::all_of(m_alertmanagers, isKilledWithMachine);
    });
}

bool Exemptions::receivesAlerts(const std::string& alertmanager) const
{
    return std::ranges::any_of(m_prometheusServers, [&](const std::string& node) {
        return !m_effects.interrupted.contains(node) && !m_effects.isCut(node, alertmanager);
    });
}

/// Returns true if the run has several failures and at least one Alertmanager is cut off from all running Prometheus
/// servers. Always false for a run with a single failure, because adding a second Prometheus would avoid that outcome.
bool Exemptions::anyAlertmanagerWithoutAlerts() const
{
    return m_run.failures.size() > 1 &&
        !std::ranges::all_of(m_alertmanagers, [&](const std::string& node) { return receivesAlerts(node); });
}

bool Exemptions::hasPathTo(const std::string& receiver) const
{
    return std::ranges::any_of(m_alertmanagers,
        [&](const std::string& node) { return receivesAlerts(node) && m_effects.stayConnected(node, receiver); });
}

bool Exemptions::isGossipCut() const
{
    return hasFailure(DrillFailure::Kind::BlockUdp) || m_effects.cutsGossip(m_scenario.cluster);
}

Duration Exemptions::receiverDelay(const std::string& receiver) const
{
    for (const DrillFailure& failure : m_run.failures)
        if (failure.kind == DrillFailure::Kind::SlowReceiver && failure.names.front() == receiver)
            return failure.delay;
    return {};
}

bool Exemptions::isSenderLost(const DrillNotification& first) const
{
    const auto isNearSendTime = [&](Duration at) {
        return at >= first.at - gossipPropagationTime &&
            at <= first.at + receiverDelay(first.receiverNode) + gossipPropagationTime;
    };
    for (const DrillFailure& failure : m_run.failures)
        if (failure.kind == DrillFailure::Kind::RollingRestart && std::ranges::contains(failure.names, first.sender))
            return isNearSendTime(m_run.failureStart +
                (std::ranges::find(failure.names, first.sender) - failure.names.begin()) * failure.delay);
    return (m_effects.interrupted.contains(first.sender) || m_effects.isCut(first.sender, first.receiverNode)) &&
        isNearSendTime(m_run.failureStart);
}

/// Returns true if a duplicate notification can be explained by two Alertmanagers finishing their peer waits at almost
/// the same time. This can happen if one of them receives its alerts late, because it restarted or is cut off from a
/// Prometheus.
bool Exemptions::peerWaitsCoincide(const PromiseViolation& violation) const
{
    const auto receivesAlertsLate = [&](const std::string& sender) {
        const auto isCutFromSender = [&](const std::string& node) { return m_effects.isCut(node, sender); };
        return m_effects.interrupted.contains(sender) || hasFailure(DrillFailure::Kind::RollingRestart) ||
            std::ranges::any_of(m_prometheusServers, isCutFromSender);
    };
    return violation.offending.sender != violation.reference.sender &&
        violation.offending.at - violation.reference.at <= gossipPropagationTime &&
        (receivesAlertsLate(violation.offending.sender) || receivesAlertsLate(violation.reference.sender));
}

Exemption Exemptions::forLostNotification(const PromiseViolation& violation) const
{
    if (m_effects.failingReceivers.contains(violation.offending.receiverNode))
        return Exemption::ReceiverRejects;
    return m_run.failures.size() > 1 && !hasPathTo(violation.offending.receiverNode) ? Exemption::NoPathLeft
                                                                                     : Exemption::None;
}

/// Returns the reason why no configuration could have prevented this duplicate notification, or Exemption::None. Up to
/// one copy per Alertmanager can be unavoidable. Further copies come from retries, which depend on the configuration.
Exemption Exemptions::forDuplicate(const PromiseViolation& violation) const
{
    const bool isAtMostOnePerPeer = violation.copies <= std::max<std::ptrdiff_t>(std::ssize(m_alertmanagers), 2);
    if (isAtMostOnePerPeer && isGossipCut())
        return Exemption::GossipCut;
    if (anyAlertmanagerWithoutAlerts())
        return Exemption::NoAlertsLeft;
    if (!isAtMostOnePerPeer)
        return Exemption::None;
    if (isSenderLost(violation.reference))
        return Exemption::SenderLost;
    if (peerWaitsCoincide(violation))
        return Exemption::PeerWaitsCoincide;
    const bool isSlow = receiverDelay(violation.reference.receiverNode) >= alertmanager::defaultPeerTimeout;
    return isSlow && violation.offending.sender != violation.reference.sender ? Exemption::SlowReceiver
                                                                              : Exemption::None;
}

/// Decides whether to excuse a violation of the guarantee `promise` that occurred after the injected failures ended.
/// Returns the reason for excusing it, or Exemption::None. Restarted servers must normally rejoin cleanly, so a
/// violation is excused only in these cases:
/// - No server was killed or stopped. Servers that kept running cannot know what they missed.
/// - The cluster's only machine was down.
/// - All Alertmanagers were killed, and `promise` is not DrillPromise::Truthful.
Exemption Exemptions::forRecovery(DrillPromise promise) const
{
    const auto isKilled = [&](const std::string& node) { return m_effects.killed.contains(node); };
    if (promise != DrillPromise::Truthful && std::ranges::all_of(m_alertmanagers, isKilled))
        return Exemption::NotSavedYet;
    if (isOnlyMachineDown())
        return Exemption::OnlyMachine;
    return m_effects.killed.empty() && !hasFailure(DrillFailure::Kind::Stop) ? Exemption::StaleAfterRecovery
                                                                             : Exemption::None;
}

Exemption Exemptions::forUnnoticedFailure() const
{
    const bool isWorking = std::ranges::any_of(m_alertmanagers,
        [&](const std::string& node) { return receivesAlerts(node) && !m_effects.down.contains(node); });
    if (!isWorking) // a missing heartbeat would reveal the failure
        return Exemption::None;
    const auto canBeNotified = [&](const std::string& node) {
        return !m_effects.failingReceivers.contains(node) && hasPathTo(node);
    };
    if (std::ranges::none_of(m_activeReceivers, canBeNotified) &&
        (m_run.failures.size() > 1 || !m_effects.failingReceivers.empty()))
        return Exemption::NoReceiverLeft;
    Exemption out = Exemption::None;
    for (const DrillFailure& failure : m_run.failures) {
        const auto isUndelivered = [&](const DrillNotification& notification) {
            return notification.sender == failure.names.front() && notification.receiverNode.empty() &&
                notification.at >= m_run.failureStart && notification.at < m_run.failureStart + linkFirstUseMax;
        };
        const lab::NodeSpec* destination = nodeNamed(m_scenario.cluster, failure.names.back());
        const bool isToReceiver = failure.kind == DrillFailure::Kind::Cut && destination != nullptr &&
            destination->kind == lab::NodeKind::Receiver;
        if (failure.kind == DrillFailure::Kind::BlockUdp)
            out = Exemption::HiddenByTcp;
        else if (isToReceiver && std::ranges::none_of(m_result.notifications, isUndelivered))
            out = Exemption::LinkUnused;
        else if (!FailureEffects(m_scenario.cluster, {failure}).down.empty() || m_run.failures.size() == 1)
            return Exemption::None;
    }
    return out;
}

Exemption Exemptions::find(DrillPromise promise, const PromiseViolation& violation) const
{
    if (m_run.failures.empty())
        return Exemption::None;
    if (promise == DrillPromise::Noticed)
        return forUnnoticedFailure();
    if (violation.isAfterRecovery)
        return forRecovery(promise);
    if (isOnlyMachineDown())
        return Exemption::OnlyMachine;
    switch (promise) {
    case DrillPromise::Notified:
    case DrillPromise::InTime:
        return forLostNotification(violation);
    case DrillPromise::Once:
        return forDuplicate(violation);
    case DrillPromise::Truthful:
        return m_run.failures.size() > 1 && !receivesAlerts(violation.offending.sender) ? Exemption::NoAlertsLeft
                                                                                        : Exemption::None;
    case DrillPromise::Silenced:
    case DrillPromise::Noticed:
        break;
    }
    const bool isSilencedDuringFailure =
        m_scenario.alerts[*violation.alertIndex].role == DrillTestAlert::Role::SilencedLater;
    return isSilencedDuringFailure && isGossipCut() ? Exemption::GossipCut : Exemption::None;
}

} // namespace halab::drill
