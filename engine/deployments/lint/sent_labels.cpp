#include "lint/sent_labels.h"

#include "base/spelling.h"
#include "lint/files/typos.h"
#include "prometheus/rules/heartbeat.h"
#include "settings/alert_labels.h"
#include "settings/metric_sources.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::lint {

namespace {

using deploy::unknownLabelValue;

/// Predicts the labels that the results of one server's rules have.
class SeriesPredictor {
public:
    /// Only the labels in `names` are predicted.
    SeriesPredictor(
        const DeploymentView& view, const deploy::DeployedServer& server, const std::set<std::string>& names)
        : m_setup(*server.prometheus)
    {
        constexpr std::size_t combinationsMax = 100'000;
        for (const std::string& name : names)
            if (!differsByOneTypo(name, "severity") && !differsByOneTypo(name, "alertname"))
                m_unknownSeries.set(name, unknownLabelValue);
        if (m_unknownSeries.empty())
            return;
        const auto& targets = view.knownTargetsOf(server);
        for (std::size_t i = 0; i < targets.size() && targets.size() * m_setup.alerts.size() <= combinationsMax; ++i)
            m_targets.push_back(&targets[i]);
    }

    /// Returns at least one label set. A label that only the data could tell has the value `unknownLabelValue`.
    std::set<model::Labels> predict(const promql::Expr* expression) const
    {
        if (m_targets.empty())
            return {m_unknownSeries};
        std::set<model::Labels> out;
        for (const auto& condition : deploy::AlertCondition::alternativesOf(expression)) {
            if (!condition.isExact() || deploy::readsRuleResults(m_setup, condition.metric()))
                return {m_unknownSeries};
            const auto sources = deploy::findMetricSources(m_targets, condition, false);
            for (const deploy::MetricSource& source : sources)
                out.insert(predictFor(condition, m_targets[source.index]->labels));
            if (sources.empty()) // other rules report a selector without targets
                out.insert(condition.retainedLabels(condition.seriesOf({}, m_unknownSeries)));
        }
        return out;
    }

private:
    model::Labels predictFor(const deploy::AlertCondition& condition, const model::Labels& target) const
    {
        // Prometheus writes `up` itself. Any other metric may bring labels of its own.
        model::Labels series =
                          condition.seriesOf(target, condition.metric() == "up" ? model::Labels() : m_unknownSeries),
                      out;
        series.set("instance", unknownLabelValue); // it differs within the class
        for (const auto& label : m_unknownSeries)
            out.set(label.first, series.get(label.first));
        return condition.retainedLabels(out);
    }

    const deploy::PrometheusSetup& m_setup;
    model::Labels m_unknownSeries;
    std::vector<const deploy::TargetClass*> m_targets; ///< Empty if the files do not show all targets and labels.
};

/// Returns the labels of an alert before relabelling. Those with a template or a variable are unknown.
model::Labels combineAlertLabels(
    const deploy::PrometheusSetup& setup, const deploy::AlertRule& rule, const model::Labels& series)
{
    const auto knownPart = [](const std::string& value) {
        return deploy::isTemplate(value) || value.contains('$') ? std::string(unknownLabelValue) : value;
    };
    deploy::AlertLabelSources sources{.alertName = knownPart(rule.name.value), .series = series};
    for (const auto& [name, label] : setup.externalLabels)
        sources.externalLabels.set(name, knownPart(label.value));
    for (const auto& [name, value] : rule.labels)
        sources.ruleLabels.emplace_back(name, knownPart(value));
    return deploy::makeAlertLabels(sources);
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
    auto relabelling = setup.alertRelabelling;
    relabelling.insert(relabelling.end(), entry.alertRelabelling.begin(), entry.alertRelabelling.end());
    for (const auto& rule : relabelling) {
        names.insert(rule.sourceLabels.begin(), rule.sourceLabels.end());
        if (rule.action == halab::prometheus::RelabelAction::KeepEqual ||
            rule.action == halab::prometheus::RelabelAction::DropEqual)
            names.insert(rule.targetLabel);
    }
    const SeriesPredictor predictor(view, prometheus, names);
    std::vector<PredictedAlert> out;
    for (const deploy::AlertRule& rule : setup.alerts) {
        const promql::Expr* expression = view.expressionOf(rule);
        const bool isHeartbeat =
            halab::prometheus::isHeartbeat(expression); // without targets, so without series labels
        for (const model::Labels& series : isHeartbeat ? std::set{model::Labels()} : predictor.predict(expression)) {
            PredictedAlert alert{.server = &prometheus,
                .rule = &rule,
                .labels = combineAlertLabels(setup, rule, series),
                .isHeartbeat = isHeartbeat};
            if (setup.isAlertRelabellingKnown && entry.isAlertRelabellingKnown)
                alert.isDropped = !deploy::relabelAlert(alert.labels, relabelling);
            else
                for (const std::string& name : names)
                    alert.labels.set(name, unknownLabelValue);
            out.push_back(std::move(alert));
        }
    }
    return out;
}

} // namespace halab::lint
