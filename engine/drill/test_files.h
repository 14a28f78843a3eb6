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
    std::optional<std::size_t> alertIndex; ///< The value of alertIndexLabel, or std::nullopt to omit the label.
    Time startsAt = zeroTime;
    Duration holdDuration{};
};

/// Adds a rule file to `node` and registers it under `rule_files`. The file contains only the `rules` that belong to
/// `server`.
Status addTestRules(NodeSpec& node, const ServerInventory::Prometheus& server, const std::vector<TestRule>& rules);

/// Edits the Alertmanager configuration so that routes also group by alertIndexLabel and test alerts inhibit nothing.
/// Other alerts are unaffected.
Status isolateTestAlerts(NodeSpec& node, const ServerInventory::Alertmanager& server);

} // namespace halab::lab::drill
