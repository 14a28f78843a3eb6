#pragma once

// What a server's counters say about its connections. `check` reports it, and a twin has it.

#include "running/facts.h"

#include <string>

namespace halab::running {

/// Of requests or attempts: more than the few that fail while somebody starts.
bool doesFail(const Count& requests);

/// Whether a Prometheus does not reach one of its `alertmanagers`.
bool doRequestsFail(const PrometheusFacts& facts, const std::string& alertmanager);

/// Whether a notification waits for a receiver of this kind, whose attempts fail.
enum class Failing {
    No,
    Perhaps, ///< few of many attempts have failed, or what looks as if it waited may have been kept back
    Yes,
};
Failing failingOf(const AlertmanagerFacts& facts, const std::string& integration);
bool doesIntegrationFail(const AlertmanagerFacts& facts, const std::string& integration); ///< Failing::Yes

/// So long HA Lab waits for a ping that is answered by UDP. An Alertmanager sends one a second unless told otherwise.
inline constexpr Duration pingPatience = std::chrono::seconds{5};
/// Whether pings that stay unanswered would prove something: they came often until now, or updates do not come back.
bool mayLackUdp(const GossipFacts& gossip);
/// Gossip reaches this Alertmanager by TCP alone.
bool hearsNoUdp(const AlertmanagerFacts& facts);

} // namespace halab::running
