#pragma once

// One group of a file of rule unit tests, run.

#include "host/host.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/ruletest/test_file.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

class RuleGroup;

/// Where the results go: standard output and standard error, in the order in which they are written.
struct RuleTestOutput {
    std::function<void(std::string_view)> out, error;
};

/// What promtool's flags ask for.
struct RuleTestChoices {
    std::vector<std::string> run; ///< groups whose name matches one of these expressions; empty = all
    bool showsDifference = false; ///< of alerts, in colours
    bool isDebugging = false; ///< prints all series that a group leaves behind
    bool ignoresUnknownFields = false; ///< of rule files
};

struct RuleTestContext {
    Host& host; ///< for disk, trace and the metrics of the groups; its clock is only measured with
    Duration evaluationInterval{};
    std::map<std::string, int> order;   ///< of groups, by name; those that are missing count as 0
    std::vector<std::string> ruleFiles; ///< found
    const Traits& traits;
    promql::Semantics semantics;
    const RuleTestChoices& choices;
    const RuleTestOutput& output;
    bool comparesFuzzily = false; ///< a neighbouring float counts as equal
};

/// What is wrong, each as the text that promtool prints; empty if the tests hold. `name`: of the group, or made for it.
std::vector<std::string> runRuleTestGroup(
    const RuleTestContext& context, const RuleTestGroup& group, const std::string& name);

/// Gets a group of rules after its evaluation at `at` since the start; false ends the play.
using RulesEvaluated = std::function<bool(Duration at, const RuleGroup& rules)>;
/// Evaluates the rules over the group's input, and tests nothing. Each group of rules keeps its own interval, as in a
/// server. Returns what went wrong.
std::vector<std::string> playRules(
    const RuleTestContext& context, const RuleTestGroup& group, Duration until, const RulesEvaluated& evaluated);

} // namespace halab::prometheus
