#pragma once

// Writes the test alerts of a drill into the files of its nodes.

#include "drill/alert_paths.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// The copy of a user's rule that fires one test alert on one Prometheus.
struct TestRule {
    const AlertSource* source = nullptr;
    /// The test alert's index in Scenario::alerts. It becomes the value of the rule's `halab_drill_alert` label.
    /// std::nullopt omits that label.
    std::optional<std::size_t> alertIndex;
    Time startsAt = zeroTime;
    Duration holdDuration{};
};

/// Adds a rule file to `node` and registers it under `rule_files`. The file contains only the `rules` that belong to
/// `server`.
Status addTestRules(NodeSpec& node, const ServerInventory::Prometheus& server, const std::vector<TestRule>& rules);

/// Edits the Alertmanager configuration to isolate the drill's test alerts. Routes additionally group by
/// alertIndexLabel, the label that numbers the test alerts. Inhibit rules no longer accept a test alert as their
/// source. Other alerts are unaffected.
Status isolateTestAlerts(NodeSpec& node, const ServerInventory::Alertmanager& server);

/// Removes the rules of all test alerts from `node`, except those whose alertIndexLabel is `indexLabel`. An empty
/// `indexLabel` keeps the alerts that share a group, and std::nullopt keeps none.
void keepTestRules(NodeSpec& node, const std::optional<std::string>& indexLabel);

} // namespace halab::lab::drill
