#pragma once

// Evaluates the six promises by comparing a run with the baseline run, which has no failure. A notification counts as
// delivered once the receiver has received it without rejecting it.

#include "drill/promise.h"
#include "drill/run_result.h"
#include "drill/scenario.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace halab::drill {

/// How long a drill waits for a notification. An alert counts as lost if its notification is overdue by more than this.
/// An injected failure counts as unnoticed if nobody is notified of it within this time.
inline constexpr Duration deliveryDeadline = std::chrono::minutes{15};
/// A heartbeat counts as missing once it is overdue by this much.
inline constexpr Duration heartbeatGrace = std::chrono::minutes{2};

/// One violation of an alerting guarantee (promise) in a run of the failure drill, such as a lost or duplicate
/// notification.
struct PromiseViolation {
    /// The affected test alert, as an index into Scenario::alerts. std::nullopt if the violation is that a failure went
    /// unreported (DrillPromise::Noticed).
    std::optional<std::size_t> alertIndex = {};
    /// The notification that violates the guarantee: it was late, a duplicate, falsely "resolved", or sent despite a
    /// silence. If the alert was lost, this is the notification that should have arrived.
    DrillNotification offending = {};
    /// The notification that the offending notification is compared with. For a late notification, this is its
    /// counterpart in the failure-free run. For a duplicate, this is the first copy.
    DrillNotification reference = {};
    /// How many times the alert was delivered. Set only if the violation is a duplicate (DrillPromise::Once).
    int copies = 0;
    /// The number of notifications that carried copies of the duplicated alert. One notification can carry several
    /// copies.
    int notificationCount = 0;
    /// The violation happened after the failures were reverted.
    bool isAfterRecovery = false;
    Exemption exemption = Exemption::None;
};

/// The result of checking one alerting guarantee (promise) in one run of the failure drill.
struct PromiseResult {
    /// True if the promise (a guarantee that the failure drill tests) was checked. False if the promise does not apply
    /// to this run.
    bool isEvaluated = false;
    std::vector<PromiseViolation> violations = {};
    /// The measured delay, whose meaning depends on the tested guarantee. For DrillPromise::InTime, it is the delay of
    /// the test alerts' notifications. For DrillPromise::Noticed, it is the time until the failure was noticed. See
    /// DrillCell::delay.
    Duration delay{};
    /// For DrillPromise::Noticed: alerts that fired because of the failure but reached no receiver.
    std::vector<std::string> undeliveredAlerts = {};
    bool losesAllAlerts =
        false; ///< For DrillPromise::Notified: no alert that began during the failure arrived anywhere.
};

using PromiseResults = std::array<PromiseResult, promises.size()>;

/// Checks whether a run with injected failures keeps the alerting guarantees (DrillPromise), by comparing it with the
/// run without failures.
class PromiseEvaluator {
public:
    /// Creates an evaluator that compares drill runs with `baseline`, the result of the failure-free run. `delayMax` is
    /// the longest notification delay that still counts as in time (DrillPromise::InTime). `scenario` must outlive the
    /// evaluator.
    PromiseEvaluator(const Scenario& scenario, RunResult baseline, Duration delayMax);

    PromiseResults evaluate(const DrillRun& run, const RunResult& result) const;
    /// Returns true if the run was too short to judge the guarantee `promise`. In a longer run, a missing test alert or
    /// an alert about the injected failure could still be delivered in time.
    bool isUndecided(DrillPromise promise, const DrillRun& run, const RunResult& result) const;

    /// Returns true if `run` keeps every promise, has had no failed notification, and was noticed if it can be.
    bool isClean(const DrillRun& run, const RunResult& result) const;

    const RunResult& baseline() const { return m_baseline; }
    /// Returns the first notification of each test alert at each of its receivers in the baseline run.
    const std::vector<DrillNotification>& expectedNotifications() const { return m_expectedNotifications; }
    /// Returns the receiver nodes that get at least one notification in the baseline run.
    std::vector<std::string> usedReceivers() const;
    bool hasHeartbeat() const { return !m_heartbeats.empty(); }

private:
    /// The timing of the heartbeat notifications to one destination, as observed in the run without failures.
    struct HeartbeatSchedule {
        DrillNotification first;
        Duration period{}; ///< The longest observed gap between two heartbeats.
    };

    PromiseResult checkNotified(const DrillRun& run, const RunResult& result) const;
    PromiseResult checkInTime(const DrillRun& run, const RunResult& result) const;
    PromiseResult checkOnce(const DrillRun& run, const RunResult& result) const;
    PromiseResult checkTruthful(const DrillRun& run, const RunResult& result) const;
    PromiseResult checkSilenced(const DrillRun& run, const RunResult& result) const;
    PromiseResult checkNoticed(const DrillRun& run, const RunResult& result) const;
    PromiseResult evaluatePromise(DrillPromise promise, const DrillRun& run, const RunResult& result) const;

    /// Returns the delivered notifications of a test alert, sorted by time and optionally limited to one destination.
    std::vector<DrillNotification> deliveriesOf(
        const RunResult& result, std::size_t alert, const DrillNotification* sameDestinationAs = nullptr) const;
    /// Returns the first firing delivery in `result` with the same alert and destination as `expected`. A delivery
    /// counts only if it arrives within deliveryDeadline and before the failures end. Returns std::nullopt if there is
    /// no such delivery.
    std::optional<DrillNotification> findFirstDelivery(
        const DrillNotification& expected, const DrillRun& run, const RunResult& result) const;
    bool hasSameDestination(const DrillNotification& notification, const DrillNotification& other) const;
    bool isDeliveredHeartbeat(const DrillNotification& notification) const;
    /// Returns true if `notification` would tell the user about the injected failure. It must have been delivered and
    /// concern the user's own alerts. Compared with the failure-free run, its group must have a new alert name or more
    /// firing alerts.
    bool revealsFailure(const DrillNotification& notification) const;
    /// Returns the time at which the heartbeat monitor would raise an alarm because a heartbeat notification is
    /// overdue. Returns std::nullopt if the monitor's own node is down.
    std::optional<Duration> heartbeatAlarmTime(
        const HeartbeatSchedule& heartbeat, const DrillRun& run, const RunResult& result) const;

    const Scenario& m_scenario;
    RunResult m_baseline;
    Duration m_delayMax;
    std::vector<DrillNotification> m_expectedNotifications;
    std::vector<HeartbeatSchedule> m_heartbeats;
    std::vector<std::string> m_receiverNodes; ///< The receiver nodes that get test alerts in the baseline run.
};

} // namespace halab::drill
