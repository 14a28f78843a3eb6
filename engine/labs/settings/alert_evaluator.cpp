#include "settings/alert_evaluator.h"

#include "prometheus/template/expander.h"

#include <algorithm>

namespace halab::deploy {

namespace {

/// Applies alert_relabel_configs to `alert`. Returns false if they drop it, whatever values its unknown labels have.
bool relabelAlert(model::Labels& alert, const prometheus::RelabelConfigs& rules)
{
    using enum prometheus::RelabelAction;
    const auto isUnknown = [&](const std::string& name) { return alert.get(name) == unknownLabelValue; };
    for (const prometheus::RelabelConfig& rule : rules) {
        const bool readsTarget = rule.action == KeepEqual || rule.action == DropEqual;
        if (std::ranges::none_of(rule.sourceLabels, isUnknown) && !(readsTarget && isUnknown(rule.targetLabel))) {
            if (!prometheus::relabel(alert, {rule}))
                return false;
        } else if (!readsTarget && !rule.targetLabel.empty()) {
            alert.set(rule.targetLabel, unknownLabelValue);
        }
    }
    return true;
}

} // namespace

bool AlertEvaluator::readsRuleResults(const std::string& metric) const
{
    return metric.empty() || metric.starts_with("ALERTS") || metric.contains(':') || recordedMetrics.contains(metric);
}

bool AlertEvaluator::isExact(const AlertCondition& condition) const
{
    return !condition.selectsSeries() || (condition.isExact() && !readsRuleResults(condition.metric()));
}

std::vector<MetricSource> AlertEvaluator::findTargets(const AlertCondition& condition) const
{
    return findMetricSources(targets, condition, readsRuleResults(condition.metric()));
}

std::vector<FiringSeries> AlertEvaluator::findSeries(const AlertCondition& condition) const
{
    const FiringSeries withoutTargets{.labels = condition.resultOf({})};
    if (condition.firesWithoutSeries())
        return {withoutTargets};
    std::vector<FiringSeries> out;
    for (const auto& [source, isLikely] : findTargets(condition))
        out.push_back({.targets = source, .isLikely = isLikely, .labels = condition.resultOf(source->labels)});
    const auto needsTargets = [&] {
        return !readsRuleResults(condition.metric()) &&
            (condition.selectsTargets() || findMissingExporter(targets, condition) != nullptr);
    };
    if (out.empty() && !(areTargetsComplete && needsTargets()))
        out.push_back(withoutTargets);
    return out;
}

std::vector<model::Labels> AlertEvaluator::send(
    const std::string& alertName, const RuleLabels& ruleLabels, const model::Labels& series) const
{
    prometheus::TemplateData data;
    data.labels = series;
    data.externalLabels = externalLabels;
    data.value = 1;
    data.release = release;
    data.query = [](std::string_view /*query*/, std::int64_t /*t*/) -> Result<promql::Vector> { return {}; };
    model::Labels alert = series;
    for (const auto& [name, text] : ruleLabels)
        alert.set(name, text.contains("{{") ? prometheus::expandOrError(name, text, data) : text);
    alert.set(model::alertNameLabel, alertName);
    for (const auto& [name, value] : externalLabels)
        if (!alert.has(name))
            alert.set(name, value);
    std::vector<model::Labels> out;
    for (const prometheus::RelabelConfigs& rules : relabellings)
        if (model::Labels relabelled = alert; relabelAlert(relabelled, rules))
            out.push_back(std::move(relabelled));
    return out;
}

AlertEvaluator makeAlertEvaluator(const PrometheusSetup& setup)
{
    AlertEvaluator out;
    for (const std::string& rule : setup.recordingRules)
        out.recordedMetrics.insert(rule.substr(0, rule.find(" = ")));
    out.setRelabellings(setup.alertRelabelling, setup.alertmanagers, &AlertmanagerTargets::alertRelabelling);
    if (setup.alertmanagers.empty()) // as a plain entry would send them
        out.relabellings = {setup.alertRelabelling};
    return out;
}

} // namespace halab::deploy
