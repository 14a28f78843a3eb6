#pragma once

// One function per possible cause of a repeated notification. causes.cpp defines the order in which they are tested.

#include "explain/diagnoses/causes.h"

namespace halab::explain::diagnoses {

// Causes in the alerts that members received (diagnoses_alerts.cpp) and in their timing (diagnoses_outdated.cpp).
/// Checks whether one Prometheus reported the alert as resolved while another reported it as firing.
Diagnosis checkServersDisagree(const RepeatedNotification& repeat);
/// Checks whether the alert was resolved only because Prometheus did not resend it in time.
Diagnosis checkAlertExpired(const RepeatedNotification& repeat);
/// Checks whether the notifying Alertmanager missed an alert's "resolved" update, while another Alertmanager received
/// that update.
Diagnosis checkResolvedMissed(const RepeatedNotification& repeat);
/// Checks whether the notification is outdated because it was overtaken: it was flushed before the previous
/// notification, but arrived after it.
Diagnosis checkOvertaken(const RepeatedNotification& repeat);

// Causes in the content of the notifications (diagnoses_content.cpp).
Diagnosis checkAlertsSpread(const RepeatedNotification& repeat);
Diagnosis checkContentChanged(const RepeatedNotification& repeat);
Diagnosis checkReminder(const RepeatedNotification& repeat);

// Causes in routing and grouping (diagnoses_groups.cpp).
/// Checks whether the notification was repeated because a configuration reload renamed or replaced the route's
/// receiver.
Diagnosis checkNewReceiver(const RepeatedNotification& repeat);
Diagnosis checkTwoIntegrations(const RepeatedNotification& repeat);
Diagnosis checkConfigsDiffer(const RepeatedNotification& repeat);
/// Checks whether the notification was repeated because a configuration reload moved the alert to another alert group.
Diagnosis checkRegrouped(const RepeatedNotification& repeat);
Diagnosis checkLabelsDiffer(const RepeatedNotification& repeat);
Diagnosis checkTwoRoutes(const RepeatedNotification& repeat);
/// Checks whether `notifications` report the same alert twice because two Prometheus servers give it different labels.
/// All `notifications` belong to one alert group.
Diagnosis checkAlertCopies(const ReceivedAlertIndex& receivedAlerts, const std::vector<NotificationRef>& notifications);

// Causes in the cluster (diagnoses_cluster.cpp, diagnoses_gossip.cpp, diagnoses_peer_wait.cpp).
/// Checks one possible cause of a repeated notification: the previous notification reached the receiver, but the
/// sending Alertmanager got no confirmation.
Diagnosis checkUnconfirmed(const RepeatedNotification& repeat);
/// Checks whether the notification was repeated because an Alertmanager lost its notification log entry in a restart.
Diagnosis checkNflogLost(const RepeatedNotification& repeat);
/// Checks whether an entry dated in the future kept the previous notification out of the notification log.
Diagnosis checkClocksDiffer(const RepeatedNotification& repeat);
Diagnosis checkNotConnected(const RepeatedNotification& repeat);
Diagnosis checkUdpBlocked(const RepeatedNotification& repeat);
Diagnosis checkGossipLost(const RepeatedNotification& repeat);
/// Checks whether one member's peer wait was so long that it ended together with the next flush of another member.
Diagnosis checkWaitOutlastsInterval(const RepeatedNotification& repeat);
Diagnosis checkPeerWaitTooShort(const RepeatedNotification& repeat);
Diagnosis checkSenderPaused(const RepeatedNotification& repeat);

inline Diagnosis ruledOut(std::string note = {}) { return {.applies = Certainty::No, .note = std::move(note)}; }
inline Diagnosis inconclusive(std::string note) { return {.applies = Certainty::Unknown, .note = std::move(note)}; }

/// Returns the advice to open the cluster port for UDP and TCP.
std::string networkAdvice();
std::string expectDuplicatesAdvice();

/// Returns a phrase that names the repeated notification at the start of a sentence, e.g. "The second notification".
std::string notificationSubject(const RepeatedNotification& repeat);

} // namespace halab::explain::diagnoses
