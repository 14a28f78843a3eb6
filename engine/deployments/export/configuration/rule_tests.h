#pragma once

// Writes unit tests for `promtool test rules`, with which the owner of an export guards the rules that it adds.

#include "base/time.h"
#include "model/labels.h"

#include <string>
#include <vector>

namespace halab::exports {

/// A situation, and the alerts that must fire in it.
struct RuleScenario {
    struct Series {
        std::string metric;
        model::Labels target;
        std::string values; ///< A number, or "START+STEP" for a counter.
    };

    std::string name;
    std::vector<Series> series = {};
    std::vector<model::Labels> alerts = {}; ///< The labels alertname and severity of each.
};

/// Returns a test file without `rule_files`. Each scenario lasts for `duration`, and no other alert may fire at its
/// end.
std::string renderRuleTests(const std::vector<RuleScenario>& scenarios, Duration duration);

} // namespace halab::exports
