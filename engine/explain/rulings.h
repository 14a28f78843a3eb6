#pragma once

// The single causes; causes.cpp has their order.

#include "explain/causes.h"

namespace halab::explain::rulings {

// Who reported the alerts (rulings_reports.cpp), and when (rulings_late.cpp).
Ruling serversDisagree(const Repeat& repeat);
Ruling ranOut(const Repeat& repeat);
Ruling resolvedMissed(const Repeat& repeat);
Ruling overtaken(const Repeat& repeat);

// What the messages say (rulings_content.cpp).
Ruling news(const Repeat& repeat);
Ruling reminder(const Repeat& repeat);

// Which way they took (rulings_groups.cpp).
Ruling newReceiver(const Repeat& repeat);
Ruling twoIntegrations(const Repeat& repeat);
Ruling twoConfigurations(const Repeat& repeat);
Ruling regrouped(const Repeat& repeat);
Ruling twoAlerts(const Repeat& repeat);
Ruling twoRoutes(const Repeat& repeat);
/// Checks whether one notification holds an alert twice, because two Prometheus servers label it differently.
Ruling alertCopies(const Reports& reports, const Message& message);

// What happened between the members (rulings_cluster.cpp, rulings_gossip.cpp, rulings_turns.cpp).
Ruling unconfirmed(const Repeat& repeat);
Ruling forgotten(const Repeat& repeat);
Ruling apart(const Repeat& repeat);
Ruling udpBlocked(const Repeat& repeat);
Ruling gossipLost(const Repeat& repeat);
Ruling shortTurn(const Repeat& repeat);
Ruling slept(const Repeat& repeat);

inline Ruling no(std::string why = {}) { return {.is = Answer::No, .text = std::move(why)}; }
inline Ruling unknown(std::string what) { return {.is = Answer::Unknown, .text = std::move(what)}; }

/// Advice that several causes share.
std::string networkAdvice();
std::string expectDuplicates();

/// "The second message", of a group that was told more than once.
std::string theMessage(const Repeat& repeat);

} // namespace halab::explain::rulings
