#pragma once

// Functions that complete a diagnosed RootCause. Each adds the responsible lines of the user's files, and edits that
// should repair the problem. The edits are only suggestions; no file is changed. If a file does not have the expected
// form, only the location is added.

#include "verdict/cause_edits.h"

#include <set>

namespace halab::verdict {

/// Adds an edit to `cause` that sets the YAML key `key` to `duration` in the configuration of `node`. `map` is where
/// the key's mapping begins. Returns false if the files do not allow that.
bool setDuration(const FindingContext& context, RootCause& cause, const std::string& node, const SourceLocation& map,
    std::string_view key, Duration duration);
/// Suggests that each Prometheus scrape and evaluate for `alert` at least as often as `intervals` say.
void shortenIntervals(const FindingContext& context, RootCause& cause, const drill::DrillTestAlert& alert,
    const AlertIntervals& intervals);
/// Suggests routes that give the finding's alert, which the Alertmanager `node` cannot deliver, to a second receiver.
/// Returns that receiver's name, or an empty string if there is none to spare.
std::string addSecondReceiver(const FindingContext& context, RootCause& cause, const std::string& node);
/// Suggests giving each Alertmanager a --cluster.peer list of all Alertmanagers. The peers' host names are taken from
/// the Prometheus configuration. Does nothing if any Alertmanager already has the flag.
void addPeers(const FindingContext& context, RootCause& cause);
/// Suggests changing the severity label of the rule `name` to the most urgent severity that the deployment uses.
void raiseSeverity(const FindingContext& context, RootCause& cause, const std::string& name);
/// Suggests a timeout of 15s for the integration that `failure` names. Applies to every Alertmanager on which that
/// integration already has a `timeout` key.
void raiseReceiverTimeout(const FindingContext& context, RootCause& cause, const Event& failure);
/// Suggests that every Prometheus drop these external labels from its alerts. Discards any earlier edits of `cause`.
void dropAlertLabels(const FindingContext& context, RootCause& cause, const std::set<std::string>& names);
/// Suggests that the rule and the target of `alert` set the labels `names` to the same values on every Prometheus.
void alignAlertLabels(const FindingContext& context, RootCause& cause, const drill::DrillTestAlert& alert,
    const std::set<std::string>& names);
/// Suggests that the default routes lead to the first receiver of the Alertmanager `node` that notifies people. Returns
/// that receiver's name, or an empty string if there is none.
std::string replaceDefaultReceiver(const FindingContext& context, RootCause& cause, const std::string& node);
/// Adds suggested edits to `cause` that publish Compose ports for UDP as well as TCP. `cause.locations` must already
/// point to the TCP entries in the `ports` lists.
void publishUdpPorts(const FindingContext& context, RootCause& cause);
/// Adds the source locations of the storage settings of the `lost` nodes to `cause`. If the input is a lab, also adds
/// edits that give these nodes a volume.
void addVolumes(const FindingContext& context, RootCause& cause, const NodeNameList& lost);
/// Adds a suggested repair to `cause`: the Prometheus `node` gets the missing scrape target or job that `alert` needs
/// in order to fire.
void copyScrapeTarget(
    const FindingContext& context, RootCause& cause, const std::string& node, const drill::DrillTestAlert& alert);
/// Suggests copying the rule of `alert` to the Prometheus `node`. The first server in alert.servers must have the rule.
void copyRule(
    const FindingContext& context, RootCause& cause, const std::string& node, const drill::DrillTestAlert& alert);
/// Suggests resetting each configured timeout for sending alerts to the default, 10s.
void resetSendTimeouts(const FindingContext& context, RootCause& cause);
/// Suggests that the servers watch each other, and returns true. Returns false if a server is already scraped, or if
/// the input is not a lab, because only a lab tells at which address each server reaches the others.
bool addSelfMonitoring(const FindingContext& context, RootCause& cause);
/// Adds a suggested repair to `cause`: a new alerting rule with `name` and `expression`. The rule goes to each
/// Prometheus that already has alerting rules. If no server is scraped, suggests addSelfMonitoring() instead.
void addAlertRule(
    const FindingContext& context, RootCause& cause, const std::string& name, const std::string& expression);

} // namespace halab::verdict
