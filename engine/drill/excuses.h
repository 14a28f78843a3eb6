#pragma once

// What no configuration can prevent. Each excuse follows from the failures and from what was seen, and holds for an
// ideal configuration of the same servers, too: one in which each talks to each, with the usual timeouts.

#include "drill/damage.h"
#include "drill/judges.h"

namespace halab::lab::drill {

/// Of one run. All that it is given has to outlive it.
class Excuses {
public:
    /// `listeners` are the receivers' nodes that get alerts without a failure.
    Excuses(const Scenario& scenario, const Run& run, const Seen& seen, const Names& listeners);

    Excuse of(Promise promise, const Harm& harm) const;

private:
    Excuse ofLoss(const Harm& harm) const;
    Excuse ofCopies(const Harm& harm) const;
    Excuse ofEnd(Promise promise) const;
    Excuse ofSilence() const; ///< about the failure

    bool has(Failure::Kind kind) const;
    bool isOnlyMachine() const;
    bool isFed(const std::string& alertmanager) const;
    bool isOneStarved() const;
    bool hasWayTo(const std::string& receiver) const;
    bool isGossipCut() const;
    bool isSenderLost(const Notification& first) const;
    bool doTurnsMeet(const Harm& harm) const;
    Duration delayOf(const std::string& receiver) const;

    const Scenario& m_scenario;
    const Run& m_run;
    const Seen& m_seen;
    const Names& m_listeners;
    Damage m_damage;
    Names m_prometheus, m_alertmanagers;
};

} // namespace halab::lab::drill
