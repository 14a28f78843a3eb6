#include "lint/sent_labels.h"

#include "lint/typos.h"
#include "prometheus/rules/heartbeat.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::lint {

namespace {

constexpr char unknownLabelValue[] = "\x01";

void applyAlertRelabelling(PredictedAlert& alert, const prometheus::RelabelConfigs& rules)
{
    using enum prometheus::RelabelAction;
    const auto isKnown = [&](const std::string& name) { return alert.isKnown(name); };
    for (const prometheus::RelabelConfig& rule : rules) {
        if (rule.action == KeepEqual || rule.action == DropEqual)
            continue;
        if (std::ranges::all_of(rule.sourceLabels, isKnown))
            alert.isDropped = alert.isDropped || !prometheus::relabel(alert.labels, {rule});
        else if (!rule.targetLabel.empty())
            alert.labels.set(rule.targetLabel, unknownLabelValue);
    }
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
    for (const auto& rule : relabelling)
        names.insert(rule.sourceLabels.begin(), rule.sourceLabels.end());
    std::vector<PredictedAlert> out;
    for (const deploy::AlertRule& rule : setup.alerts) {
        const promql::Expr* expression = view.expressionOf(rule);
        PredictedAlert alert{.server = &prometheus, .rule = &rule};
        alert.isHeartbeat = halab::prometheus::isHeartbeat(expression); // without targets, so it has no series labels
        const auto set = [&](const std::string& name, const std::string& value) {
            alert.labels.set(
                name, deploy::isTemplate(value) || value.find('$') != std::string::npos ? unknownLabelValue : value);
        };
        for (const auto& [name, label] : setup.externalLabels)
            set(name, label.value);
        for (const std::string& name : names) // a label of the series overrides an external label
            if (!alert.isHeartbeat && !differsByOneTypo(name, "severity") && !differsByOneTypo(name, "alertname"))
                set(name, unknownLabelValue);
        for (const auto& [name, value] : rule.labels)
            set(name, value);
        set("alertname", rule.name.value);
        if (setup.isAlertRelabellingKnown && entry.isAlertRelabellingKnown)
            applyAlertRelabelling(alert, relabelling);
        else
            for (const std::string& name : names)
                set(name, unknownLabelValue);
        out.push_back(std::move(alert));
    }
    return out;
}

} // namespace halab::lint
