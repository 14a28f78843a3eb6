#pragma once

// Detects failing connections from a server's counters. `halab check` reports them, and a cluster copy reproduces them.

#include "running/facts.h"

#include <string>

namespace halab::running {

/// Returns whether at least 3 and at least 5% of the attempts failed, which is more than is normal during a startup.
bool doesFail(const Count& requests);

/// Returns whether `alertmanager` is one of `facts.alertmanagers`, and a significant share of the requests to it
/// failed.
bool doRequestsFail(const PrometheusFacts& facts, const std::string& alertmanager);

/// Whether a notification is stuck because the attempts of its integration fail.
enum class Failing {
    /// The counters show no stuck notification.
    No,
    /// Only a small share of the attempts failed, or `send_resolved: false` may explain the undelivered notification.
    Perhaps,
    /// A notification is undelivered, and a significant share of the attempts failed.
    Yes,
};
Failing failingOf(const AlertmanagerFacts& facts, const std::string& integration);
/// Returns whether assessIntegration() yields IntegrationHealth::Failing.
bool doesIntegrationFail(const AlertmanagerFacts& facts, const std::string& integration);

/// How long HA Lab waits for a ping to be answered over UDP. By default, an Alertmanager sends one per second.
inline constexpr Duration pingPatience = std::chrono::seconds{5};
/// Returns whether unanswered pings would prove that UDP is blocked: pings were frequent so far, or far fewer updates
/// are received than sent.
bool mayLackUdp(const GossipFacts& gossip);
/// Returns whether gossip reaches this Alertmanager only over TCP.
bool hearsNoUdp(const AlertmanagerFacts& facts);

} // namespace halab::running
