#include "lint/sent_labels.h"

#include "base/spelling.h"
#include "prometheus/rules/heartbeat.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <span>

namespace halab::lint {

namespace {

using deploy::unknownLabelValue;

/// The limit on the product of rules and classes of targets. Beyond it, the labels of targets count as unknown.
constexpr std::size_t predictedAlertsMax = 100'000;

std::string knownPartOf(const std::string& value)
{
    return deploy::isTemplate(value) || value.contains('$') ? std::string(unknownLabelValue) : value;
}

/// Returns the labels in `names` that the results of `expression` have, at least once. A label that only the data could
/// tell has the value `unknownLabelValue`.
std::set<model::Labels> predictSeries(
    const deploy::AlertEvaluator& evaluator, const promql::Expr* expression, const std::set<std::string>& names)
{
    model::Labels unknown;
    for (const std::string& name : names)
        unknown.set(name, unknownLabelValue);
    if (evaluator.targets.empty() || names.empty())
        return {unknown};
    std::set<model::Labels> out;
    for (const auto& condition : deploy::AlertCondition::alternativesOf(expression)) {
        if (!condition.selectsSeries() || !evaluator.isExact(condition))
            return {unknown};
        auto found = evaluator.findSeries(condition);
        if (found.empty()) // Other rules report a selector without targets.
            found.push_back({.labels = condition.resultOf({})});
        for (const deploy::FiringSeries& series : found) {
            // Prometheus writes `up` itself. Any other metric may bring labels of its own.
            const bool isComplete = series.targets != nullptr && condition.metric() == "up";
            model::Labels labels = condition.retainedLabels(unknown);
            for (const std::string& name : names)
                if ((isComplete || series.labels.has(name)) && (name != "instance" || series.targets == nullptr))
                    labels.set(name, series.labels.get(name));
            out.insert(std::move(labels));
        }
    }
    return out;
}

} // namespace

bool PredictedAlert::isKnown(const std::string& label) const { return labels.get(label) != unknownLabelValue; }

deploy::Tristate PredictedAlert::matches(const std::vector<model::Matcher>& matchers) const
{
    deploy::Tristate out = deploy::Tristate::Yes;
    for (const model::Matcher& matcher : matchers) {
        if (matcher.type() == model::Matcher::Type::Regex && matcher.value() == ".*")
            continue; // It matches any value, also an unknown one.
        if (!isKnown(matcher.name()))
            out = deploy::Tristate::Unknown;
        else if (!matcher.matches(labels))
            return deploy::Tristate::No;
    }
    return out;
}

std::vector<PredictedAlert> predictAlerts(const DeploymentView& view, const deploy::DeployedServer& prometheus,
    const deploy::AlertmanagerTargets& entry, std::set<std::string> names)
{
    const deploy::PrometheusSetup& setup = *prometheus.prometheus;
    deploy::AlertEvaluator evaluator = view.evaluatorOf(prometheus);
    evaluator.setRelabellings(
        setup.alertRelabelling, std::span(&entry, 1), &deploy::AlertmanagerTargets::alertRelabelling);
    for (const auto& [name, label] : setup.externalLabels)
        evaluator.externalLabels.set(name, knownPartOf(label.value));
    if (evaluator.targets.size() * setup.alerts.size() > predictedAlertsMax)
        evaluator.targets.clear();
    for (const auto& rule : evaluator.relabellings.front()) {
        names.insert(rule.sourceLabels.begin(), rule.sourceLabels.end());
        if (rule.action == halab::prometheus::RelabelAction::KeepEqual ||
            rule.action == halab::prometheus::RelabelAction::DropEqual)
            names.insert(rule.targetLabel);
    }
    const bool isRelabellingKnown = setup.isAlertRelabellingKnown && entry.isAlertRelabellingKnown;
    if (!isRelabellingKnown)
        evaluator.relabellings.front().clear();
    std::set<std::string> seriesNames = names;
    std::erase_if(seriesNames, [](const std::string& name) {
        return differsByOneTypo(name, "severity") || differsByOneTypo(name, "alertname");
    });
    std::vector<PredictedAlert> out;
    for (const deploy::AlertRule& rule : setup.alerts) {
        const promql::Expr* expression = view.expressionOf(rule);
        const bool isHeartbeat = halab::prometheus::isHeartbeat(expression);
        deploy::RuleLabels ruleLabels;
        for (const auto& [name, value] : rule.labels)
            ruleLabels.emplace_back(name, knownPartOf(value));
        for (const model::Labels& series :
            isHeartbeat ? std::set{model::Labels()} : predictSeries(evaluator, expression, seriesNames)) {
            auto sent = evaluator.send(knownPartOf(rule.name.value), ruleLabels, series);
            PredictedAlert& alert = out.emplace_back(PredictedAlert{.server = &prometheus,
                .rule = &rule,
                .labels = sent.empty() ? model::Labels() : std::move(sent.front()),
                .isHeartbeat = isHeartbeat,
                .isDropped = sent.empty()});
            if (!isRelabellingKnown)
                for (const std::string& name : names)
                    alert.labels.set(name, unknownLabelValue);
        }
    }
    return out;
}

} // namespace halab::lint
