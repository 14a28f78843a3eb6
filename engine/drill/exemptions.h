#pragma once

// Identifies promise violations that no configuration could prevent. Each exemption follows from the failures and the
// run's result, and would also apply to an ideal configuration of the same servers: fully meshed, with default
// timeouts.

#include "drill/failure_effects.h"
#include "drill/promise_evaluator.h"

namespace halab::lab::drill {

/// Finds the exemptions for the violations of one run. All constructor arguments must outlive it.
class Exemptions {
public:
    /// `activeReceivers` are the receiver nodes that get alerts in the baseline run.
    Exemptions(
        const Scenario& scenario, const DrillRun& run, const RunResult& result, const DrillNodeNames& activeReceivers);

    /// Returns the exemption that covers this violation of `promise`, or Exemption::None.
    Exemption find(DrillPromise promise, const PromiseViolation& violation) const;

private:
    Exemption forLostNotification(const PromiseViolation& violation) const;
    Exemption forDuplicate(const PromiseViolation& violation) const;
    /// Returns the exemption for a violation that occurred after the failures ended.
    Exemption forRecovery(DrillPromise promise) const;
    Exemption forUnnoticedFailure() const; ///< Returns the exemption for a failure that nobody was notified about.

    bool hasFailure(DrillFailure::Kind kind) const;
    /// Returns true if a failed machine hosts all Prometheus servers and Alertmanagers.
    bool isOnlyMachineDown() const;
    /// Returns true if at least one Prometheus stays up and connected to `alertmanager`.
    bool receivesAlerts(const std::string& alertmanager) const;
    /// Returns true if the run has several failures and they leave some Alertmanager without any Prometheus.
    bool anyAlertmanagerWithoutAlerts() const;
    /// Returns true if an Alertmanager that receives alerts stays connected to `receiver`.
    bool hasPathTo(const std::string& receiver) const;
    bool isGossipCut() const;
    /// Returns true if the sender of `first` went down or was cut off from its receiver around the time of sending,
    /// before it could gossip the notification log entry.
    bool isSenderLost(const DrillNotification& first) const;
    /// Returns true if two Alertmanagers sent at nearly the same time because one of them got the alert late.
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

} // namespace halab::lab::drill
