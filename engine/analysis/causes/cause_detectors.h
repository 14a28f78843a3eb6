#pragma once

// The detectors that findRootCause() tries. Each returns std::nullopt unless the trace shows its cause.

#include "analysis/causes/cause.h"
#include "analysis/causes/finding_context.h"

#include <optional>

namespace halab::deploy {

// Causes on the path of an alert that was lost, late or wrongly resolved (alert_path_detectors.cpp).
/// Finds the stage at which the alert stopped, and runs the detectors for that stage.
std::optional<RootCause> detectAlertPathCause(const FindingContext& context);
/// Explains why no server of this kind survives the failure: there is only one, or they fail together.
std::optional<RootCause> detectNoSurvivor(const FindingContext& context, ServerKind kind);
/// Explains why no surviving Prometheus fires the alert.
std::optional<RootCause> detectNotFiring(const FindingContext& context);
/// Explains why `node` never fires `alert` although other servers do: it lacks the rule or the target.
std::optional<RootCause> detectMissingRuleOrTarget(
    const FindingContext& context, const std::string& node, const lab::drill::DrillTestAlert& alert);
/// Detects that every Prometheus that can fire the alert is unavailable, or restarted before the violation.
std::optional<RootCause> detectPrometheusRestart(const FindingContext& context);
/// Detects a Prometheus that fires later than another one would, because its intervals are longer.
std::optional<RootCause> detectSlowReplica(const FindingContext& context);
/// Detects a request to one Alertmanager that hangs while no alerts are sent to the others.
std::optional<RootCause> detectBlockedSending(const FindingContext& context);
/// Explains why none of `alertmanagers` receives the alert from the Prometheus servers in `firing`.
std::optional<RootCause> detectUndeliveredAlert(
    const FindingContext& context, const NodeNameList& firing, const NodeNameList& alertmanagers);
/// Detects that `node` fires the alert but drops it in alert_relabel_configs.
std::optional<RootCause> detectRelabelDrop(const FindingContext& context, const std::string& node);

// Causes in the Alertmanagers (alert_sending.cpp).
/// Explains why an alert that was received led to no notification.
std::optional<RootCause> detectMissingNotification(const FindingContext& context);
/// Detects a notification that was delayed by the peer wait, group_interval or group_wait.
std::optional<RootCause> detectLateNotification(const FindingContext& context);
/// Explains why a notification was sent twice.
std::optional<RootCause> detectDuplicateNotification(const FindingContext& context);
/// Detects that a request reached a slow receiver, but the Alertmanager timed out before the response.
std::optional<RootCause> detectReceiverTimeout(const FindingContext& context);
/// Detects that two Prometheus servers send the same alert with different labels.
std::optional<RootCause> detectLabelMismatch(const FindingContext& context);
/// Detects that the Alertmanager `node` did not learn of the silence through gossip. If that is not the cause, checks
/// whether two Prometheus servers send the alert with different labels.
std::optional<RootCause> detectUnreplicatedSilence(const FindingContext& context, const std::string& node);
/// Detects that a server of this kind restarted without its data before the violation. For Alertmanagers, this counts
/// only if no running peer still had the data.
std::optional<RootCause> detectDataLoss(const FindingContext& context, ServerKind kind);
/// Builds the root cause which says that gossip did not reach the Alertmanager `node`. `isPartitioned` means that
/// `node` does not see all of its peers.
RootCause makeGossipCause(const FindingContext& context, const std::string& node, bool isPartitioned);
/// Builds the cause for an alert that is routed to a receiver without integrations.
RootCause makeEmptyReceiverCause(const FindingContext& context, const Event& decision);

// Causes of a failure for which no alert fires (unnoticed.cpp).
/// Explains why the failure made no alert fire.
std::optional<RootCause> detectUnnoticedFailure(const FindingContext& context);
/// Detects an alert that stays pending for so long that its notification cannot arrive in time.
std::optional<RootCause> detectLateFailureAlert(const FindingContext& context);
/// Builds the cause for a failure that a server observes (`symptom`) but that no rule alerts on.
RootCause makeMissingRuleCause(const FindingContext& context, const Event& symptom);

} // namespace halab::deploy
