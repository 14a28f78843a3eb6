#pragma once

// Writes the test alerts of a drill into the files of its nodes.

#include "drill/ways.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// The copy of a user's rule that fires one test alert on one Prometheus.
struct TestRule {
    const Source* source = nullptr;
    std::optional<std::size_t> number; ///< The value of alertIndexLabel, or std::nullopt to omit the label.
    Time begins = zeroTime;
    Duration hold{};
};

/// Adds a rule file to `node` with those of `rules` that belong to `server`.
Status addTestRules(NodeSpec& node, const Servers::Prometheus& server, const std::vector<TestRule>& rules);

/// Edits the Alertmanager configuration so that routes also group by alertIndexLabel and test alerts inhibit nothing.
/// Other alerts are unaffected.
Status setTestAlertsApart(NodeSpec& node, const Servers::Alertmanager& server);

} // namespace halab::lab::drill
