#pragma once

// Detects failing connections from a server's counters. `halab check` reports them, and a cluster copy reproduces them.

#include "running/facts.h"

#include <string>

namespace halab::running {

/// Returns whether at least 3 and at least 5% of the attempts failed, which is more than is normal during a startup.
bool hasSignificantFailures(const AttemptCounts& requests);

/// Returns whether `alertmanager` is one of `facts.alertmanagers`, and a significant share of the requests to it
/// failed.
bool failsToSendAlertsTo(const PrometheusFacts& facts, const std::string& alertmanager);

/// Whether a notification is stuck because the attempts of its integration fail.
enum class IntegrationHealth {
    /// The counters show no stuck notification.
    Healthy,
    /// Only a small share of the attempts failed, or `send_resolved: false` may explain the undelivered notification.
    PossiblyFailing,
    /// A notification is undelivered, and a significant share of the attempts failed.
    Failing,
};
IntegrationHealth assessIntegration(const AlertmanagerFacts& facts, const std::string& integration);
/// Returns whether assessIntegration() yields IntegrationHealth::Failing.
bool isIntegrationFailing(const AlertmanagerFacts& facts, const std::string& integration);

/// How long HA Lab waits for a ping to be answered over UDP. By default, an Alertmanager sends one per second.
inline constexpr Duration udpPingTimeout = std::chrono::seconds{5};
/// Returns whether unanswered pings can be taken as proof that UDP is blocked. The Alertmanager must have peers, and
/// one of two conditions must hold. Either its pings have been answered frequently so far, or it has received less than
/// half as many gossip updates as it has sent.
bool isUdpCheckConclusive(const GossipFacts& gossip);
/// Returns whether the metrics show that gossip reaches this Alertmanager only over TCP. Returns false if they are
/// inconclusive.
bool isUdpGossipBlocked(const AlertmanagerFacts& facts);

} // namespace halab::running
