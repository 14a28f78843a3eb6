#pragma once

// Finds the distinct paths that alerts take through a cluster: which servers fire them, which labels survive
// relabelling, and which routes and inhibit rules match. One rule represents each path.

#include "drill/servers.h"
#include "settings/alert_condition.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::drill {

/// The origin of an alert: a Prometheus server, one of its alerting rules, and the scrape target that the alert is
/// about.
struct AlertSource {
    const ServerInventory::Prometheus* server = nullptr;
    const prometheus::RuleGroupConfig* group = nullptr;
    const prometheus::RuleConfig* rule = nullptr;
    /// The operand of the rule's outermost `or` that fires, or else its whole expression.
    std::shared_ptr<const deploy::AlertCondition> condition = {};
    /// The scrape target that the alert is about, or nullptr if no server has a target for the rule.
    const ServerInventory::Target* target = nullptr;
    model::Labels series = {}; ///< The labels of the series that the alerting rule's PromQL expression returns.
    /// The alert's labels as they are sent, after relabelling. There is one label set for each `alertmanagers` entry in
    /// prometheus.yml, except for entries that drop the alert.
    std::vector<model::Labels> sentLabels = {};
    /// True if the alert's series ends when the target's machine fails, while the problem that it reports goes on.
    bool needsExporter = false;

    Duration evaluationInterval() const;
    /// Returns the worst-case time until a rule evaluation sees a change at the target.
    Duration detectionDelayMax() const;
};

/// The path of an alert from its rule to its receivers. Holds pointers into the ServerInventory that it was built from.
struct AlertPath {
    std::string alertName;
    std::vector<AlertSource> sources;
    /// Extra labels that the alert needs to match its routes. The drill assumes that the alert's series has these
    /// labels.
    model::Labels assumedLabels = {};
    /// The routes that match the alert, across all Alertmanagers. A route is omitted if its receiver has no
    /// integration.
    std::vector<const alertmanager::Route*> routes = {};
    /// The keys of the aggregation groups that this alert may share with alerts of other names. A group can be shared
    /// if its route does not group by alertname.
    std::vector<std::string> sharedGroupKeys = {};
    /// The names of other alerting rules whose alerts reach the receivers by this same path.
    std::vector<std::string> equivalentRules = {};
    std::string key = {}; ///< Equal for alerts with the same senders, relative timing and routing.
    bool isHeartbeat = false;

    /// Returns true if relabelling removes the labels by which the drill recognizes its test alerts.
    bool dropsTestLabels() const;

    /// Returns the shortest `for` duration that the alerting rule has on any Prometheus in `sources`.
    Duration holdDuration() const;
};

struct AlertPaths {
    /// The distinct paths that alerts take from their rule to their receivers. Paths that reach a receiver come first.
    /// Ties favour paths that need fewer assumptions (no AlertPath::assumedLabels), then paths with more servers.
    std::vector<AlertPath> paths;
    /// Names of the alerts that always fire.
    std::vector<std::string> heartbeats;
};

/// Returns the distinct paths that alerts take from their rules to their receivers. Rules that monitor Prometheus or
/// Alertmanager are used only if no other rule reaches a receiver.
AlertPaths findAlertPaths(const ServerInventory& servers);

/// Returns the distinct paths of each alerting rule, including heartbeats and rules about the servers. A path that
/// needs assumed labels is included only if it leads to a further receiver.
std::vector<AlertPath> findRulePaths(const ServerInventory& servers);

} // namespace halab::drill
