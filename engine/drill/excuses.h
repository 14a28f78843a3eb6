#pragma once

// Identifies promise violations that no configuration could prevent. Each exemption follows from the failures and the
// run's result, and would also apply to an ideal configuration of the same servers: fully meshed, with default
// timeouts.

#include "drill/damage.h"
#include "drill/judges.h"

namespace halab::lab::drill {

/// Finds the exemptions for the violations of one run. All constructor arguments must outlive it.
class Excuses {
public:
    /// `activeReceivers` are the receiver nodes that get alerts in the baseline run.
    Excuses(const Scenario& scenario, const Run& run, const Seen& seen, const Names& listeners);

    /// Returns the exemption that covers this violation of `promise`, or Exemption::None.
    Excuse of(Promise promise, const Harm& harm) const;

private:
    Excuse ofLoss(const Harm& harm) const;
    Excuse ofCopies(const Harm& harm) const;
    /// Returns the exemption for a violation that occurred after the failures ended.
    Excuse ofEnd(Promise promise) const;
    Excuse ofSilence() const; ///< Returns the exemption for a failure that nobody was notified about.

    bool has(Failure::Kind kind) const;
    /// Returns true if a failed machine hosts all Prometheus servers and Alertmanagers.
    bool isOnlyMachine() const;
    /// Returns true if at least one Prometheus stays up and connected to `alertmanager`.
    bool isFed(const std::string& alertmanager) const;
    /// Returns true if the run has several failures and they leave some Alertmanager without any Prometheus.
    bool isOneStarved() const;
    /// Returns true if an Alertmanager that receives alerts stays connected to `receiver`.
    bool hasWayTo(const std::string& receiver) const;
    bool isGossipCut() const;
    /// Returns true if the sender of `first` failed or lost its receiver around the time of sending, too soon to gossip
    /// it.
    bool isSenderLost(const Notification& first) const;
    /// Returns true if two Alertmanagers sent at nearly the same time because one of them got the alert late.
    bool doTurnsMeet(const Harm& harm) const;
    /// Returns the response delay injected into `receiver`, or zero.
    Duration delayOf(const std::string& receiver) const;

    const Scenario& m_scenario;
    const Run& m_run;
    const Seen& m_seen;
    const Names& m_listeners;
    Damage m_damage;
    Names m_prometheus, m_alertmanagers;
};

} // namespace halab::lab::drill
