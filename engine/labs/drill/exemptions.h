#pragma once

// Identifies promise violations that no configuration could prevent. A violation is exempt if it would also occur with
// an ideal configuration of the same servers: fully meshed, with default timeouts. The decision is based on the run's
// failures and result.

#include "drill/failure_effects.h"
#include "drill/promise_evaluator.h"

namespace halab::drill {

/// Decides which violations in a drill run are exempt because no configuration could have prevented them. All
/// constructor arguments must outlive this object.
class Exemptions {
public:
    /// Prepares to decide which violations in `run` no configuration could have prevented. `activeReceivers` are the
    /// receiver nodes that get alerts in the run without failures.
    Exemptions(
        const Scenario& scenario, const DrillRun& run, const RunResult& result, const DrillNodeNames& activeReceivers);

    /// Returns the reason why the drill excuses this violation of the alerting guarantee `promise`, or Exemption::None
    /// if the violation is not excused.
    Exemption find(DrillPromise promise, const PromiseViolation& violation) const;

private:
    Exemption forLostNotification(const PromiseViolation& violation) const;
    Exemption forDuplicate(const PromiseViolation& violation) const;
    /// Classifies a violation of the guarantee `promise` that occurred after the injected failures ended. Returns the
    /// reason why no configuration could have prevented it, or Exemption::None if it was avoidable.
    Exemption forRecovery(DrillPromise promise) const;
    /// Called when nobody was notified about an injected failure. Returns the reason why the drill excuses this, or
    /// Exemption::None.
    Exemption forUnnoticedFailure() const;

    bool hasFailure(DrillFailure::Kind kind) const;
    /// Returns true if a failed machine hosts all Prometheus servers and Alertmanagers.
    bool isOnlyMachineDown() const;
    /// Returns true if at least one Prometheus stays up and connected to `alertmanager`.
    bool receivesAlerts(const std::string& alertmanager) const;
    /// Returns true if the run injects several failures, and as a result some Alertmanager receives alerts from no
    /// Prometheus.
    bool anyAlertmanagerWithoutAlerts() const;
    /// Returns true if alerts can still reach `receiver` despite the injected failures. At least one Alertmanager must
    /// stay connected both to a Prometheus and to the receiver.
    bool hasPathTo(const std::string& receiver) const;
    bool isGossipCut() const;
    /// Returns true if the Alertmanager that sent `first` failed around the time of sending. Failing means going down
    /// or losing the link to the receiver. Such a sender has no chance to gossip the notification log entry.
    bool isSenderLost(const DrillNotification& first) const;
    /// Returns true if a duplicate can be explained by two peer waits that ended together. Two different Alertmanagers
    /// must have notified within a second of each other. The injected failures must also have been able to delay the
    /// alert on its way to either sender.
    bool peerWaitsCoincide(const PromiseViolation& violation) const;
    /// Returns the response delay injected into `receiver`, or zero.
    Duration receiverDelay(const std::string& receiver) const;

    const Scenario& m_scenario;
    const DrillRun& m_run;
    const RunResult& m_result;
    const DrillNodeNames& m_activeReceivers;
    FailureEffects m_effects;
    DrillNodeNames m_prometheusServers, m_alertmanagers;
};

} // namespace halab::drill
