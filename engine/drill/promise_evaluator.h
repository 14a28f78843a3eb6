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

namespace halab::lab::drill {

/// After this delay, an alert counts as lost and a failure as unnoticed.
inline constexpr Duration deliveryDeadline = std::chrono::minutes{15};
/// A heartbeat counts as missing once it is overdue by this much.
inline constexpr Duration heartbeatGrace = std::chrono::minutes{2};

/// One violation of a promise in a run.
struct PromiseViolation {
    /// The affected test alert, as an index into Scenario::alerts. std::nullopt if the violation is that a failure went
    /// unreported (DrillPromise::Noticed).
    std::optional<std::size_t> alertIndex = {};
    /// The late, duplicate, falsely resolved or silenced notification. For a lost alert, the expected notification.
    DrillNotification offending = {};
    /// For a late notification, its counterpart in the baseline run. For a duplicate, the first copy.
    DrillNotification reference = {};
    int copies = 0; ///< For DrillPromise::Once: how many times the alert was delivered.
    /// The number of notifications that carried copies of the duplicated alert. One notification can carry several
    /// copies.
    int notificationCount = 0;
    /// The violation happened after the failures were reverted.
    bool isAfterRecovery = false;
    Exemption exemption = Exemption::None;
};

/// The result of checking one promise in one run.
struct PromiseResult {
    /// True if the promise (a guarantee that the failure drill tests) was checked. False if the promise does not apply
    /// to this run.
    bool isEvaluated = false;
    std::vector<PromiseViolation> violations = {};
    Duration delay{}; ///< Delay of the alerts, or time until the failure was noticed. See DrillCell::delay.
    /// For DrillPromise::Noticed: alerts that fired because of the failure but reached no receiver.
    std::vector<std::string> undeliveredAlerts = {};
};

using PromiseResults = std::array<PromiseResult, promises.size()>;

/// Checks whether a run with injected failures keeps the alerting guarantees (DrillPromise), by comparing it with the
/// run without failures.
class PromiseEvaluator {
public:
    /// `baseline` is the result of the run without a failure, and `delayMax` the limit for DrillPromise::InTime.
    /// `scenario` must outlive the evaluator.
    PromiseEvaluator(const Scenario& scenario, RunResult baseline, Duration delayMax);

    PromiseResults evaluate(const DrillRun& run, const RunResult& result) const;
    /// Returns true if a longer run could still deliver a missing alert or reveal the failure.
    bool isUndecided(DrillPromise promise, const DrillRun& run, const RunResult& result) const;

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
    /// Returns when the heartbeat first counts as missing, or std::nullopt if the node that monitors it is down.
    std::optional<Duration> heartbeatAlarmTime(
        const HeartbeatSchedule& heartbeat, const DrillRun& run, const RunResult& result) const;

    const Scenario& m_scenario;
    RunResult m_baseline;
    Duration m_delayMax;
    std::vector<DrillNotification> m_expectedNotifications;
    std::vector<HeartbeatSchedule> m_heartbeats;
    std::vector<std::string> m_receiverNodes; ///< The receiver nodes that get test alerts in the baseline run.
};

} // namespace halab::lab::drill
