#pragma once

// Writes the test alerts of a drill into the files of its nodes.

#include "base/yaml.h"
#include "drill/alert_paths.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::drill {

/// The copy of a user's rule that fires one test alert on one Prometheus.
struct TestRule {
    const AlertSource* source = nullptr;
    /// The test alert's index in Scenario::alerts. It becomes the value of the rule's `halab_drill_alert` label.
    /// std::nullopt omits that label.
    std::optional<std::size_t> alertIndex;
    Time startsAt = zeroTime;
    Duration holdDuration{};
};

/// Gives each Prometheus a rule file with its `rules`, and isolates the test alerts in each Alertmanager: routes also
/// group by alertIndexLabel, and a test alert inhibits nothing. A route that is active at some time of the week becomes
/// always active.
Status installTestRules(DrillCluster& cluster, const ServerInventory& servers, const std::vector<TestRule>& rules);

/// Removes the user's alerting and recording rules whose name satisfies `shouldRemove` from the files of `server`.
void removeRules(DrillCluster& cluster, const ServerInventory::Prometheus& server,
    const std::function<bool(const std::string&)>& shouldRemove);

/// The `instance` labels of targets, by job_name.
using InstancesByJob = std::map<std::string, std::set<std::string>>;

/// Makes `server` drop `targets` when it relabels them. Jobs outside its main file keep theirs.
void dropTargets(DrillCluster& cluster, const ServerInventory::Prometheus& server, const InstancesByJob& targets);

/// Removes the rules of all test alerts from `node`, except those whose alertIndexLabel is `indexLabel`. An empty
/// `indexLabel` keeps the alerts that share a group, and std::nullopt keeps none.
void keepTestRules(lab::NodeSpec& node, const std::optional<std::string>& indexLabel);

/// Applies `edit` to the YAML of the node's `file`. Fails if the file is missing or is not valid YAML.
Status editYamlFile(lab::NodeSpec& node, const std::string& file, const std::function<void(yaml::Node&)>& edit);

} // namespace halab::drill
