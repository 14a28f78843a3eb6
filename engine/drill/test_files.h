#pragma once

// Writes the test alerts of a drill into the files of its nodes.

#include "drill/ways.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

struct TestRule {
    const Source* source = nullptr;
    std::optional<std::size_t> number; ///< the value of numberLabel
    Time begins = zeroTime;
    Duration hold{};
};

/// As one more rule file of a Prometheus.
Status addTestRules(NodeSpec& node, const Servers::Prometheus& server, const std::vector<TestRule>& rules);

/// Routes of an Alertmanager also group by numberLabel, and alerts with testLabel inhibit nothing. For all other
/// alerts nothing changes.
Status setTestAlertsApart(NodeSpec& node, const Servers::Alertmanager& server);

} // namespace halab::lab::drill
