#pragma once

// One function per possible cause of a repeated notification. causes.cpp defines the order in which they are tested.

#include "explain/causes.h"

namespace halab::explain::rulings {

// Causes in the alerts that members received (diagnoses_alerts.cpp) and in their timing (diagnoses_outdated.cpp).
/// Checks whether one Prometheus reported the alert as resolved while another reported it as firing.
Ruling serversDisagree(const Repeat& repeat);
/// Checks whether the alert was resolved only because Prometheus did not resend it in time.
Ruling ranOut(const Repeat& repeat);
/// Checks whether the sender missed a "resolved" update that another member received.
Ruling resolvedMissed(const Repeat& repeat);
/// Checks whether the notification is outdated because it was flushed before the previous one.
Ruling overtaken(const Repeat& repeat);

// Causes in the content of the notifications (diagnoses_content.cpp).
Ruling news(const Repeat& repeat);
Ruling reminder(const Repeat& repeat);

// Causes in routing and grouping (diagnoses_groups.cpp).
/// Checks whether a reload renamed or replaced the route's receiver.
Ruling newReceiver(const Repeat& repeat);
Ruling twoIntegrations(const Repeat& repeat);
Ruling twoConfigurations(const Repeat& repeat);
/// Checks whether a reload moved the alert to another group.
Ruling regrouped(const Repeat& repeat);
Ruling twoAlerts(const Repeat& repeat);
Ruling twoRoutes(const Repeat& repeat);
/// Checks whether one notification holds an alert twice, because two Prometheus servers label it differently.
Ruling alertCopies(const Reports& reports, const Message& message);

// Causes in the cluster (diagnoses_cluster.cpp, diagnoses_gossip.cpp, diagnoses_peer_wait.cpp).
/// Checks whether the previous notification arrived without its sender getting a confirmation.
Ruling unconfirmed(const Repeat& repeat);
/// Checks whether a restart lost the notification log entry.
Ruling forgotten(const Repeat& repeat);
Ruling apart(const Repeat& repeat);
Ruling udpBlocked(const Repeat& repeat);
Ruling gossipLost(const Repeat& repeat);
Ruling shortTurn(const Repeat& repeat);
Ruling slept(const Repeat& repeat);

inline Ruling no(std::string why = {}) { return {.is = Answer::No, .text = std::move(why)}; }
inline Ruling unknown(std::string what) { return {.is = Answer::Unknown, .text = std::move(what)}; }

/// Returns the advice to open the cluster port for UDP and TCP.
std::string networkAdvice();
std::string expectDuplicates();

/// Returns the subject of a sentence about the repeat, e.g. "The second notification".
std::string theMessage(const Repeat& repeat);

} // namespace halab::explain::rulings
