#pragma once

// Finds the distinct paths that alerts take through a cluster: which servers fire them, which labels survive
// relabelling, and which routes and inhibit rules match. One rule represents each path.

#include "drill/servers.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// An alerting rule and one of its targets on one Prometheus.
struct AlertSource {
    const ServerInventory::Prometheus* server = nullptr;
    const prometheus::RuleGroupConfig* group = nullptr;
    const prometheus::RuleConfig* rule = nullptr;
    const ServerInventory::Target* target = nullptr; ///< nullptr if no server has a target for the rule.
    model::Labels series = {}; ///< Labels of the series that the expression returns.
    /// The alert's final labels, for each `alertmanagers` entry that does not drop it.
    std::vector<model::Labels> sentLabels = {};

    Duration evaluationInterval() const;
    /// Returns the worst-case time until a rule evaluation sees a change at the target.
    Duration detectionDelayMax() const;
};

/// The path of an alert from its rule to its receivers. Holds pointers into the ServerInventory that it was built from.
struct AlertPath {
    std::string alertName;
    std::vector<AlertSource> sources;
    model::Labels assumedLabels = {}; ///< Labels assumed to be on the series because routes match on them.
    /// The matching routes of all Alertmanagers whose receiver has an integration.
    std::vector<const alertmanager::Route*> routes = {};
    /// Keys of this alert's groups that are not grouped by alertname, so other alerts can join them.
    std::vector<std::string> sharedGroupKeys = {};
    /// Names of other rules whose alerts take the same path.
    std::vector<std::string> equivalentRules = {};

    Duration holdDuration() const; ///< Returns the shortest `for` among the sources.
};

struct AlertPaths {
    /// Paths with a receiver come first. Ties are broken in favour of paths without assumed labels, then of paths with
    /// more servers.
    std::vector<AlertPath> paths;
    /// Names of the alerts that always fire.
    std::vector<std::string> heartbeats;
};

/// Returns the distinct alert paths. Rules that monitor the servers themselves are used only if no other rule reaches a
/// receiver.
AlertPaths findAlertPaths(const ServerInventory& servers);

} // namespace halab::lab::drill
