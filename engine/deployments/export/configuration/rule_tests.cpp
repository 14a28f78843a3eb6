#include "export/configuration/rule_tests.h"

#include "base/yaml.h"

namespace halab::exports {

std::string renderRuleTests(const std::vector<RuleScenario>& scenarios, Duration duration)
{
    const std::string minutes = std::to_string(std::chrono::ceil<std::chrono::minutes>(duration).count());
    std::string out = "tests:\n";
    for (const RuleScenario& scenario : scenarios) {
        out += "- name: " + yaml::quoteScalar(scenario.name) +
            "\n  interval: 1m\n  input_series:" + (scenario.series.empty() ? " []\n" : "\n");
        for (const RuleScenario::Series& series : scenario.series) {
            model::Labels labels = series.target;
            labels.set(model::metricNameLabel, series.metric);
            out += "  - series: " + yaml::quoteScalar(labels.toMetricString()) + "\n    values: '" + series.values +
                "x" + minutes + "'\n";
        }
        out += "  promql_expr_test:\n  - expr: group by (alertname, severity) (ALERTS{alertstate=\"firing\"})\n"
               "    eval_time: " +
            minutes + "m\n    exp_samples:" + (scenario.alerts.empty() ? " []\n" : "\n");
        for (const model::Labels& alert : scenario.alerts)
            out += "    - labels: " + yaml::quoteScalar(alert.toString()) + "\n      value: 1\n";
    }
    return out;
}

} // namespace halab::exports
