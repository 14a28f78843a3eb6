#include "prometheus/rules/metrics.h"

#include <vector>

namespace halab::prometheus {

namespace {

const std::vector<std::string> groupLabel{"rule_group"};
const std::vector<double> ruleQuantiles{0.01, 0.05, 0.5, 0.9, 0.99};
const std::vector<double> evaluationQuantiles{0.5, 0.9, 0.99};

} // namespace

RuleMetrics::RuleMetrics(exposition::Registry& r, const std::string& group)
    : appends(r)
    , evaluations(
          r.counter("prometheus_rule_evaluations_total", "The total number of rule evaluations.", groupLabel, {group}))
    , failures(r.counter("prometheus_rule_evaluation_failures_total", "The total number of rule evaluation failures.",
          groupLabel, {group}))
    , iterations(r.counter("prometheus_rule_group_iterations_total",
          "The total number of scheduled rule group evaluations, whether executed or missed.", groupLabel, {group}))
    , missed(r.counter("prometheus_rule_group_iterations_missed_total",
          "The total number of rule group evaluations missed due to slow rule group evaluation.", groupLabel, {group}))
    , lastDuration(r.gauge("prometheus_rule_group_last_duration_seconds",
          "The duration of the last rule group evaluation.", groupLabel, {group}))
    , lastTimestamp(r.gauge("prometheus_rule_group_last_evaluation_timestamp_seconds",
          "The timestamp of the last rule group evaluation in seconds.", groupLabel, {group}))
    , lastSamples(r.gauge("prometheus_rule_group_last_evaluation_samples",
          "The number of samples returned during the last rule group evaluation.", groupLabel, {group}))
    , interval(r.gauge("prometheus_rule_group_interval_seconds", "The interval of a rule group.", groupLabel, {group}))
    , rules(r.gauge("prometheus_rule_group_rules", "The number of rules.", groupLabel, {group}))
    , groupDuration(
          r.summary("prometheus_rule_group_duration_seconds", "The duration of rule group evaluations.", ruleQuantiles))
    , ruleDuration(r.summary(
          "prometheus_rule_evaluation_duration_seconds", "The duration for a rule to execute.", evaluationQuantiles))
{
}

void RuleMetrics::restored(exposition::Registry& registry, const std::string& group, Duration took)
{
    registry
        .gauge("prometheus_rule_group_last_restore_duration_seconds",
            "The duration of the last alert rules alerts restoration using the `ALERTS_FOR_STATE` series.", groupLabel,
            {group})
        .set(seconds(took));
}

void RuleMetrics::evaluatedIn(exposition::Registry& registry, const std::string& group, Duration rulesTook)
{
    registry
        .gauge("prometheus_rule_group_last_rule_duration_sum_seconds",
            "The sum of time in seconds it took to evaluate each rule in the group regardless of concurrency. This "
            "should be higher than the group duration if rules are evaluated concurrently.",
            groupLabel, {group})
        .set(seconds(rulesTook));
}

void RuleMetrics::templatesExpanded(exposition::Registry& registry, std::size_t all, std::size_t failed)
{
    registry
        .counter("prometheus_template_text_expansions_total", "The total number of template text expansions.")
        .add(static_cast<double>(all));
    registry
        .counter("prometheus_template_text_expansion_failures_total",
            "The total number of template text expansion failures.")
        .add(static_cast<double>(failed));
}

/// Those of restored() and evaluatedIn() stay, as in the original.
void RuleMetrics::remove(exposition::Registry& registry, const std::string& group)
{
    for (const char* family : {"prometheus_rule_evaluations_total", "prometheus_rule_evaluation_failures_total",
             "prometheus_rule_group_iterations_total", "prometheus_rule_group_iterations_missed_total",
             "prometheus_rule_group_last_duration_seconds", "prometheus_rule_group_last_evaluation_timestamp_seconds",
             "prometheus_rule_group_last_evaluation_samples", "prometheus_rule_group_interval_seconds",
             "prometheus_rule_group_rules"})
        registry.remove(family, {group});
}

} // namespace halab::prometheus
