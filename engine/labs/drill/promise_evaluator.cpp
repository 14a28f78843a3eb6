#include "drill/promise_evaluator.h"

#include "base/append_unique.h"
#include "drill/exemptions.h"
#include "drill/failure_effects.h"
#include "drill/texts.h"
#include "explain/notification_count.h"
#include "tracking/notification_kind.h"

#include <algorithm>
#include <set>

namespace halab::drill {

namespace {

using AlertRole = DrillTestAlert::Role;

bool isSilenced(const DrillTestAlert& alert)
{
    return alert.role == AlertRole::Silenced || alert.role == AlertRole::SilencedLater;
}

/// Returns true if the failure ends before any rule could detect it, or has no effect that a metric shows.
bool isUndetectable(const DrillCluster& cluster, const DrillFailure& failure)
{
    using Kind = DrillFailure::Kind;
    if (failure.kind == Kind::Cut || failure.kind == Kind::MachinePartition || failure.kind == Kind::ZonePartition) {
        // If only Alertmanagers lose contact, a third one that reaches both sides relays their gossip.
        const DrillNodeNames members = nodesOf(cluster, lab::NodeKind::Alertmanager);
        std::set<std::string> ends;
        const FailureEffects effects(cluster, {failure});
        for (const auto& [first, second] : effects.cutLinks)
            ends.insert({first, second});
        return !ends.empty() && ends.size() < members.size() &&
            std::ranges::all_of(ends, [&](const std::string& node) { return std::ranges::contains(members, node); });
    }
    return failure.kind == Kind::Restart || failure.kind == Kind::RollingRestart || failure.kind == Kind::SlowReceiver;
}

/// Checks whether one alert was delivered in duplicate during [from, to). There are two kinds of duplicates:
/// - Notifications that arrive too close together to be reminders.
/// - Several copies of the alert in one notification, because replicas label the alert differently.
/// Returns a violation for the first duplicate, or std::nullopt if there is none. The violation also holds the highest
/// number of copies in the range.
std::optional<PromiseViolation> findDuplicates(
    std::vector<DrillNotification> deliveries, Duration repeatInterval, Duration from, Duration to)
{
    // Ignore "resolved" notifications. A test alert never ends, so a firing notification after a "resolved" is also a
    // copy.
    std::erase_if(deliveries, [](const DrillNotification& notification) { return notification.firing == 0; });
    std::optional<PromiseViolation> out;
    std::vector<Duration> arrivals;
    arrivals.reserve(deliveries.size());
    for (const DrillNotification& delivery : deliveries) {
        arrivals.push_back(delivery.at);
        const auto counted = explain::countCopiesOfLast(arrivals, repeatInterval);
        const int copies = std::max(counted.count, delivery.firing);
        if (copies < 2 || delivery.at < from || delivery.at >= to)
            continue;
        if (!out)
            out = PromiseViolation{.offending = delivery, .reference = deliveries[counted.firstIndex]};
        out->notificationCount = std::max(out->notificationCount, counted.count);
        out->copies = std::max(out->copies, copies);
    }
    return out;
}

} // namespace

PromiseEvaluator::PromiseEvaluator(const Scenario& scenario, RunResult baseline, Duration delayMax)
    : m_scenario(scenario)
    , m_baseline(std::move(baseline))
    , m_delayMax(delayMax)
{
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        if (isSilenced(scenario.alerts[i]) || scenario.alerts[i].role == AlertRole::LongHold)
            continue;
        for (DrillNotification& notification : deliveriesOf(m_baseline, i)) {
            notification.alertIndex = i;
            const auto isSameDelivery = [&](const DrillNotification& expected) {
                return expected.alertIndex == i && hasSameDestination(expected, notification);
            };
            if (notification.firing > 0 && std::ranges::none_of(m_expectedNotifications, isSameDelivery))
                m_expectedNotifications.push_back(notification);
            appendUnique(m_receiverNodes, notification.receiverNode);
        }
    }
    std::vector<Duration> lastHeartbeatTimes;
    for (const DrillNotification& notification : m_baseline.notifications) {
        if (!isDeliveredHeartbeat(notification))
            continue;
        const auto heartbeat = std::ranges::find_if(m_heartbeats,
            [&](const HeartbeatSchedule& known) { return hasSameDestination(known.first, notification); });
        if (heartbeat == m_heartbeats.end()) {
            m_heartbeats.push_back({.first = notification});
            lastHeartbeatTimes.push_back(notification.at);
        } else {
            Duration& previous = lastHeartbeatTimes[static_cast<std::size_t>(heartbeat - m_heartbeats.begin())];
            heartbeat->period = std::max(heartbeat->period, notification.at - std::exchange(previous, notification.at));
        }
    }
    // Keep only heartbeats that repeat and still arrive in the second half of the baseline run. A run is too short to
    // detect the absence of a rarer heartbeat.
    std::erase_if(m_heartbeats, [&](const HeartbeatSchedule& heartbeat) {
        return std::ranges::none_of(m_baseline.notifications,
                   [&](const DrillNotification& notification) {
                       return isDeliveredHeartbeat(notification) && hasSameDestination(heartbeat.first, notification) &&
                           notification.at > m_baseline.end - m_baseline.end / 2;
                   }) ||
            heartbeat.period == Duration{};
    });
}

std::vector<std::string> PromiseEvaluator::usedReceivers() const
{
    DrillNodeNames out = nodesOf(m_scenario.cluster, lab::NodeKind::Receiver);
    std::erase_if(out, [&](const std::string& node) {
        return !std::ranges::contains(m_baseline.notifications, node, &DrillNotification::receiverNode);
    });
    return out;
}

/// Returns true if both notifications have the same receiver, integration and receiver node. The nodes may differ if
/// both are relays, because relays forward to the same people. A relay is a mail server, or a notification bridge on
/// one of the cluster's machines.
bool PromiseEvaluator::hasSameDestination(const DrillNotification& notification, const DrillNotification& other) const
{
    const auto isRelay = [&](const DrillNotification& candidate) {
        const lab::NodeSpec* node = nodeNamed(m_scenario.cluster, candidate.receiverNode);
        return candidate.integration.starts_with("email") || (node != nullptr && !node->machine.empty());
    };
    return notification.receiver == other.receiver && notification.integration == other.integration &&
        (notification.receiverNode == other.receiverNode || (isRelay(notification) && isRelay(other)));
}

bool PromiseEvaluator::isDeliveredHeartbeat(const DrillNotification& notification) const
{
    return !notification.receiverNode.empty() &&
        std::ranges::any_of(notification.firingNames,
            [&](const std::string& name) { return std::ranges::contains(m_scenario.heartbeats, name); });
}

std::vector<DrillNotification> PromiseEvaluator::deliveriesOf(
    const RunResult& result, std::size_t alert, const DrillNotification* sameDestinationAs) const
{
    const DrillTestAlert& testAlert = m_scenario.alerts[alert];
    std::vector<DrillNotification> out;
    std::ranges::copy_if(result.notifications, std::back_inserter(out), [&](const DrillNotification& notification) {
        const bool containsAlert = testAlert.role == DrillTestAlert::Role::SharedGroup
            ? notification.at >= testAlert.startsAt && std::ranges::contains(notification.firingNames, testAlert.name)
            : notification.alertIndex == alert;
        return containsAlert && !notification.receiverNode.empty() &&
            (sameDestinationAs == nullptr || hasSameDestination(notification, *sameDestinationAs));
    });
    std::ranges::stable_sort(out, {}, &DrillNotification::at);
    return out;
}

std::optional<DrillNotification> PromiseEvaluator::findFirstDelivery(
    const DrillNotification& expected, const DrillRun& run, const RunResult& result) const
{
    for (const DrillNotification& notification : deliveriesOf(result, *expected.alertIndex, &expected))
        if (notification.firing > 0 && notification.at <= std::min(run.failureEnd, expected.at + deliveryDeadline))
            return notification;
    return std::nullopt;
}

PromiseResult PromiseEvaluator::checkNotified(const DrillRun& run, const RunResult& result) const
{
    PromiseResult out{.isEvaluated = true};
    // The names in a shared group's notification are known only if its sender got the response in time.
    const auto hasUnconfirmedDelivery = [&](const DrillNotification& expected) {
        return !expected.groupKey.empty() &&
            std::ranges::any_of(result.notifications, [&](const DrillNotification& sent) {
                return sent.groupKey == expected.groupKey && sent.firingNames.empty() &&
                    sent.firing >= expected.firing && sent.at >= expected.at && sent.at <= run.failureEnd &&
                    !sent.receiverNode.empty() && hasSameDestination(sent, expected);
            });
    };
    for (const DrillNotification& expected : m_expectedNotifications)
        if (!findFirstDelivery(expected, run, result) && !hasUnconfirmedDelivery(expected))
            out.violations.push_back({.alertIndex = expected.alertIndex, .offending = expected});
    out.losesAllAlerts =
        !out.violations.empty() && std::ranges::none_of(result.notifications, [&](const DrillNotification& sent) {
            const bool isNewTestAlert = sent.alertIndex && *sent.alertIndex < m_scenario.alerts.size() &&
                m_scenario.alerts[*sent.alertIndex].startsAt > run.failureStart;
            return sent.at < run.failureEnd && !sent.receiverNode.empty() && (isNewTestAlert || revealsFailure(sent));
        });
    return out;
}

PromiseResult PromiseEvaluator::checkInTime(const DrillRun& run, const RunResult& result) const
{
    PromiseResult out;
    for (const DrillNotification& expected : m_expectedNotifications) {
        const auto first = findFirstDelivery(expected, run, result);
        if (!first || (!run.failures.empty() && expected.at < run.failureStart))
            continue;
        out.isEvaluated = true;
        const Duration delay = std::chrono::round<std::chrono::seconds>(first->at - expected.at);
        out.delay = std::max(
            out.delay, run.failures.empty() ? expected.at - m_scenario.alerts[*expected.alertIndex].startsAt : delay);
        if (delay > m_delayMax)
            out.violations.push_back({.alertIndex = expected.alertIndex, .offending = *first, .reference = expected});
    }
    // A restart resets the `for` of a pending alert, so the shortened `for` understates the delay.
    if (out.violations.empty() && m_scenario.shortensHold && restartsEveryPrometheus(m_scenario.cluster, run.failures))
        return {};
    return out;
}

PromiseResult PromiseEvaluator::checkOnce(const DrillRun& run, const RunResult& result) const
{
    PromiseResult out{.isEvaluated = true};
    for (const DrillNotification& expected : m_expectedNotifications) {
        const DrillTestAlert& testAlert = m_scenario.alerts[*expected.alertIndex];
        // other alerts in its group cause further notifications
        if (testAlert.role == DrillTestAlert::Role::SharedGroup)
            continue;
        const auto deliveries = deliveriesOf(result, *expected.alertIndex, &expected);
        const Duration from = run.failures.empty() ? Duration{} : run.failureStart;
        for (const auto& [begin, end] : {std::pair(from, run.failureEnd), std::pair(run.failureEnd, run.end)})
            if (auto violation = findDuplicates(deliveries, testAlert.repeatInterval, begin, end)) {
                violation->alertIndex = expected.alertIndex;
                out.violations.push_back(std::move(*violation));
            }
    }
    return out;
}

/// Checks that no test alert is reported as resolved. A test alert stays active until the run ends, so every delivered
/// "resolved" notification is wrong. The check passes trivially if no receiver gets resolved notifications.
PromiseResult PromiseEvaluator::checkTruthful(const DrillRun& run, const RunResult& result) const
{
    PromiseResult out{.isEvaluated = true};
    for (const DrillNotification& notification : result.notifications)
        if (tracking::classify({.saysResolved = notification.resolved > 0,
                .isAlertStillActive =
                    notification.alertIndex && *notification.alertIndex < m_scenario.alerts.size()}) ==
                tracking::NotificationKind::FalseResolved &&
            !notification.receiverNode.empty() && (run.failures.empty() || notification.at >= run.failureStart))
            out.violations.push_back({.alertIndex = notification.alertIndex, .offending = notification});
    return out;
}

PromiseResult PromiseEvaluator::checkSilenced(const DrillRun& run, const RunResult& result) const
{
    PromiseResult out;
    // The silenced alerts are copies of the first test alert. If the first test alert reaches no receiver, a missing
    // notification does not prove that a silence worked.
    const bool isConclusive = std::ranges::any_of(
        m_expectedNotifications, [](const DrillNotification& expected) { return expected.alertIndex == 0U; });
    for (std::size_t i = 0; i < m_scenario.alerts.size() && isConclusive; ++i) {
        if (!isSilenced(m_scenario.alerts[i]) || !std::ranges::contains(result.silenceComments, std::to_string(i)))
            continue;
        out.isEvaluated = true;
        for (const DrillNotification& notification : deliveriesOf(result, i))
            if (notification.firing > 0 && (run.failures.empty() || notification.at >= run.failureStart))
                out.violations.push_back({.alertIndex = i, .offending = notification});
    }
    return out;
}

bool PromiseEvaluator::revealsFailure(const DrillNotification& notification) const
{
    const auto isInBaseline = [&](const std::string& name) {
        return std::ranges::any_of(m_baseline.notifications, [&](const DrillNotification& baseline) {
            return baseline.groupKey == notification.groupKey && std::ranges::contains(baseline.firingNames, name);
        });
    };
    const auto isAsLarge = [&](const DrillNotification& baseline) {
        return baseline.groupKey == notification.groupKey && baseline.firing >= notification.firing;
    };
    return !notification.alertIndex && !notification.receiverNode.empty() && notification.firing > 0 &&
        !(std::ranges::all_of(notification.firingNames, isInBaseline) &&
            std::ranges::any_of(m_baseline.notifications, isAsLarge));
}

std::optional<Duration> PromiseEvaluator::heartbeatAlarmTime(
    const HeartbeatSchedule& heartbeat, const DrillRun& run, const RunResult& result) const
{
    // the heartbeat monitor is down too
    if (FailureEffects(m_scenario.cluster, run.failures).down.contains(heartbeat.first.receiverNode) &&
        !m_scenario.cluster.proxiedReceivers.contains(heartbeat.first.receiverNode))
        return std::nullopt;
    Duration alarm = heartbeat.first.at + heartbeat.period + heartbeatGrace;
    for (const DrillNotification& notification : result.notifications)
        if (isDeliveredHeartbeat(notification) && hasSameDestination(heartbeat.first, notification) &&
            notification.at <= alarm)
            alarm = std::max(alarm, notification.at + heartbeat.period + heartbeatGrace);
    return alarm;
}

PromiseResult PromiseEvaluator::checkNoticed(const DrillRun& run, const RunResult& result) const
{
    const auto cannotBeNoticed = [&](const DrillFailure& failure) {
        return isUndetectable(m_scenario.cluster, failure);
    };
    if (std::ranges::all_of(run.failures, cannotBeNoticed))
        return {};
    Duration first = Duration::max();
    for (const DrillNotification& notification : result.notifications)
        if (notification.at >= run.failureStart && notification.at < first && revealsFailure(notification))
            first = notification.at;
    for (const HeartbeatSchedule& heartbeat : m_heartbeats)
        first = std::min(first, heartbeatAlarmTime(heartbeat, run, result).value_or(first));
    if (first <= std::min(run.failureEnd, run.failureStart + deliveryDeadline))
        return {.isEvaluated = true, .delay = first - run.failureStart};
    PromiseResult out{.isEvaluated = true, .violations = {PromiseViolation{}}};
    out.violations.front().offending.at = std::min(run.failureEnd, run.failureStart + deliveryDeadline);
    for (const auto& [name, at] : result.lastFiredAt)
        if (!m_baseline.lastFiredAt.contains(name) && at < run.failureEnd)
            out.undeliveredAlerts.push_back(name);
    return out.undeliveredAlerts.empty() && !m_scenario.jobsWithoutTargets.empty() ? PromiseResult() : out;
}

PromiseResult PromiseEvaluator::evaluatePromise(
    DrillPromise promise, const DrillRun& run, const RunResult& result) const
{
    static constexpr std::array checks{&PromiseEvaluator::checkNotified, &PromiseEvaluator::checkInTime,
        &PromiseEvaluator::checkOnce, &PromiseEvaluator::checkTruthful, &PromiseEvaluator::checkSilenced,
        &PromiseEvaluator::checkNoticed};
    PromiseResult out = (this->*checks.at(indexOf(promise)))(run, result);
    const Exemptions exemptions(m_scenario, run, result, m_receiverNodes);
    for (PromiseViolation& violation : out.violations) {
        violation.isAfterRecovery = promise != DrillPromise::Notified && promise != DrillPromise::InTime &&
            promise != DrillPromise::Noticed && violation.offending.at >= run.failureEnd;
        violation.exemption = exemptions.find(promise, violation);
    }
    return out;
}

PromiseResults PromiseEvaluator::evaluate(const DrillRun& run, const RunResult& result) const
{
    PromiseResults out;
    for (const DrillPromise promise : promises)
        out.at(indexOf(promise)) = evaluatePromise(promise, run, result);
    return out;
}

bool PromiseEvaluator::isClean(const DrillRun& run, const RunResult& result) const
{
    const auto cannotBeNoticed = [&](const DrillFailure& failure) {
        return isUndetectable(m_scenario.cluster, failure);
    };
    const PromiseResults results = evaluate(run, result);
    return std::ranges::all_of(results, [](const PromiseResult& promise) { return promise.violations.empty(); }) &&
        !std::ranges::contains(result.notifications, std::string(), &DrillNotification::receiverNode) &&
        (results[indexOf(DrillPromise::Noticed)].isEvaluated || std::ranges::all_of(run.failures, cannotBeNoticed));
}

bool PromiseEvaluator::isUndecided(DrillPromise promise, const DrillRun& run, const RunResult& result) const
{
    if (promise != DrillPromise::Notified && promise != DrillPromise::Noticed)
        return false;
    return std::ranges::any_of(
        evaluatePromise(promise, run, result).violations, [&](const PromiseViolation& violation) {
            return violation.exemption == Exemption::None &&
                run.failureEnd <
                (promise == DrillPromise::Notified ? violation.offending.at : run.failureStart) + deliveryDeadline;
        });
}

} // namespace halab::drill
