#pragma once

// The root cause analysis of drill findings. Each detector returns std::nullopt unless the trace shows its cause.

#include "verdict/cause.h"
#include "verdict/finding_context.h"

#include <optional>

namespace halab::verdict {

/// Finds the cause of a drill finding. The cause is based on the events of the run; the files only supply the
/// responsible lines and a repair. The repair has its edits, but has not been tested yet.
RootCause findRootCause(const FindingContext& context);

// Causes on the path of an alert that was lost, late or wrongly resolved (alert_path_detectors.cpp).
/// Finds the root cause of an alert that was lost, late or wrongly resolved. Determines where the alert got stuck on
/// its way from Prometheus to the receiver, and runs the cause detectors for that stage.
std::optional<RootCause> detectAlertPathCause(const FindingContext& context);
/// Explains why an injected failure leaves no server of `kind` running: either the deployment has only one such server,
/// or all of them fail together.
std::optional<RootCause> detectNoSurvivor(const FindingContext& context, deploy::ServerKind kind);
/// Detects that the failure takes the only exporter of the alert's metric, or the way to it.
std::optional<RootCause> detectLostExporter(const FindingContext& context);
/// Explains why no surviving Prometheus fires the alert.
std::optional<RootCause> detectNotFiring(const FindingContext& context);
/// Explains why `node` never fires `alert` although other servers do: it lacks the rule or the target.
std::optional<RootCause> detectMissingRuleOrTarget(
    const FindingContext& context, const std::string& node, const drill::DrillTestAlert& alert);
/// Explains a drill finding in which every Prometheus that can fire the test alert was interrupted. Each of these
/// servers must either be unavailable, or have restarted between the start of the failures and the violation.
std::optional<RootCause> detectPrometheusRestart(const FindingContext& context);
/// Detects that a Prometheus fires the alert later than another replica would, because it is configured with longer
/// intervals.
std::optional<RootCause> detectSlowReplica(const FindingContext& context);
/// Detects that the remaining Prometheus notices the alert's cause much later than the failed one. Replicas with equal
/// intervals scrape at different moments, so one of them can miss the evaluation in which the other sees the cause.
std::optional<RootCause> detectLongIntervals(const FindingContext& context);
/// Detects that a Prometheus' request to one Alertmanager hangs, and that meanwhile it sends no alerts to the other
/// Alertmanagers.
std::optional<RootCause> detectBlockedSending(const FindingContext& context);
/// Explains why none of `alertmanagers` receives the alert from the Prometheus servers in `firing`.
std::optional<RootCause> detectUndeliveredAlert(
    const FindingContext& context, const NodeNameList& firing, const NodeNameList& alertmanagers);
/// Detects that `node` fires the alert but drops it in alert_relabel_configs.
std::optional<RootCause> detectRelabelDrop(const FindingContext& context, const std::string& node);

// Causes in the Alertmanagers (alert_sending.cpp).
/// Detects that the bridge, mail relay or proxy on the way to the receiver fails with its machine.
std::optional<RootCause> detectLostRelay(const FindingContext& context);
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
/// Detects that a server of type `kind` lost its data in a restart before the drill's tested guarantee was violated.
/// For an Alertmanager, the loss counts only if no running peer still had the data.
std::optional<RootCause> detectDataLoss(const FindingContext& context, deploy::ServerKind kind);
/// Builds the root cause which says that gossip did not reach the Alertmanager `node`. `isPartitioned` means that
/// `node` does not see all of its peers.
RootCause makeGossipCause(const FindingContext& context, const std::string& node, bool isPartitioned);
/// Builds the root cause which says that an alert waits for the group_interval of `route` on the Alertmanager `node`.
RootCause makeSharedGroupCause(const FindingContext& context, const std::string& node,
    const deploy::DeployedRoute& route, const std::string& alertName);
/// Builds the root cause which says that the alert was routed to a receiver without integrations.
RootCause makeEmptyReceiverCause(const FindingContext& context, const Event& decision);

// Causes of a failure for which no alert fires (unnoticed.cpp).
/// Explains why no alert fired to report the failure that the drill injected.
std::optional<RootCause> detectUnnoticedFailure(const FindingContext& context);
/// Detects an alert that stays pending, or waits in its group, for so long that its notification cannot arrive in time.
std::optional<RootCause> detectLateFailureAlert(const FindingContext& context);
/// Builds the root cause which says that an alerting rule is missing. A server observed the injected failure in the
/// event `symptom`, but no rule alerts on that symptom.
RootCause makeMissingRuleCause(const FindingContext& context, const Event& symptom);

} // namespace halab::verdict
