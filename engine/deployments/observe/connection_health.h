#pragma once

// Detects failing connections from a server's counters. `halab check` reports them, and a cluster copy reproduces them.

#include "observe/facts.h"

#include <string>

namespace halab::observe {

/// Returns whether at least 3 and at least 5% of the attempts failed, which is more than is normal during a startup.
bool hasSignificantFailures(const AttemptCounts& requests);

/// Returns whether `alertmanager` is one of `facts.alertmanagers`, and a significant share of the requests to it
/// failed.
bool failsToSendAlertsTo(const PrometheusFacts& facts, const std::string& alertmanager);

/// Whether an Alertmanager integration, such as Slack, has a notification stuck because its send attempts fail.
enum class IntegrationHealth {
    /// The counters show no stuck notification.
    Healthy,
    /// A notification may be stuck, but the evidence is weak. Either only a small share of the attempts failed, or
    /// `send_resolved: false` may explain why nothing was delivered.
    PossiblyFailing,
    /// A notification is undelivered, and a significant share of the attempts failed.
    Failing,
};
IntegrationHealth assessIntegration(const AlertmanagerFacts& facts, const std::string& integration);
/// Returns true if `integration` has an undelivered notification and a significant share of its attempts failed.
bool isIntegrationFailing(const AlertmanagerFacts& facts, const std::string& integration);

/// If an Alertmanager's UDP gossip pings go unanswered for this long, HA Lab may report UDP as blocked. By default, an
/// Alertmanager sends one ping per second.
inline constexpr Duration udpPingTimeout = std::chrono::seconds{5};
/// Returns true if unanswered gossip pings can be taken as proof that UDP is blocked. The Alertmanager must have peers,
/// and at least one of these must hold:
/// - Its pings have been answered frequently so far.
/// - It has received less than half as many gossip updates as it has sent.
bool isUdpCheckConclusive(const GossipFacts& gossip);
/// Returns whether the metrics show that gossip reaches this Alertmanager only over TCP. Returns false if they are
/// inconclusive.
bool isUdpGossipBlocked(const AlertmanagerFacts& facts);

} // namespace halab::observe
