#pragma once

// Adds to a diagnosed RootCause the user's lines that are responsible for it, and the edits that should repair it. If a
// file does not have the expected form, a function adds only the location.

#include "analysis/causes/cause.h"
#include "analysis/causes/finding_context.h"

#include <set>

namespace halab::deploy {

/// Adds `location` and the text of its line to `cause`. Does nothing if `cause` already has that line or has four
/// locations.
void addLocation(const FindingContext& context, RootCause& cause, const SourceLocation& location);
/// Adds the locations, edits and advice of the first of `rules` that `halab check` reports. Returns that finding, or
/// nullptr.
const lint::CheckFinding* addCheckFinding(
    const FindingContext& context, RootCause& cause, std::initializer_list<std::string_view> rules);

/// Changes the value of a flag on all servers of one kind that set it.
void setFlag(
    const FindingContext& context, RootCause& cause, ServerKind kind, std::string_view flag, const std::string& value);
/// Changes the duration under `key` in the mapping that begins at `map`.
void setDuration(const FindingContext& context, RootCause& cause, const std::string& node, const SourceLocation& map,
    std::string_view key, Duration duration);
/// Removes the list item that begins at `item`.
void removeListItem(const FindingContext& context, RootCause& cause, const SourceLocation& item);
/// If no Alertmanager has --cluster.peer, lists all of them on each one, under the names that Prometheus uses.
void addPeers(const FindingContext& context, RootCause& cause);
/// Gives the rule `name` the most urgent severity that the deployment uses.
void raiseSeverity(const FindingContext& context, RootCause& cause, const std::string& name);
/// Raises the timeout of the integration that `failure` names, on every Alertmanager.
void raiseReceiverTimeout(const FindingContext& context, RootCause& cause, const Event& failure);
/// Makes every Prometheus drop these external labels from its alerts.
void dropAlertLabels(const FindingContext& context, RootCause& cause, const std::set<std::string>& names);
/// Publishes the Compose ports at the locations of `cause` for UDP, too.
void publishUdpPorts(const FindingContext& context, RootCause& cause);
/// Adds the source locations of the storage settings of the `lost` nodes to `cause`. If the input is a lab, also adds
/// edits that give these nodes a volume.
void addVolumes(const FindingContext& context, RootCause& cause, const NodeNameList& lost);
/// Gives the Prometheus `node` the target or job that `alert` needs.
void copyScrapeTarget(
    const FindingContext& context, RootCause& cause, const std::string& node, const lab::drill::DrillTestAlert& alert);
/// Gives the Prometheus `node` the rule of `alert`, which another server must have.
void copyRule(
    const FindingContext& context, RootCause& cause, const std::string& node, const lab::drill::DrillTestAlert& alert);
/// Restores the default timeout for sending alerts.
void resetSendTimeouts(const FindingContext& context, RootCause& cause);
/// Adds an alerting rule to every Prometheus.
void addAlertRule(
    const FindingContext& context, RootCause& cause, const std::string& name, const std::string& expression);

} // namespace halab::deploy
