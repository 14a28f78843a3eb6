// Lint rules for resources that prometheus-operator accepts without an error, and then does not use.

#include "base/i18n.h"
#include "lint/rule_table.h"

namespace halab::lint {

namespace {

using IgnoreReason = deploy::IgnoredSetting::Reason;

/// Reports each resource that is ignored for `reason`. In `pattern`, %1 is its name.
void reportIgnoredResources(
    const DeploymentView& view, RuleReporter& report, IgnoreReason reason, const std::string& pattern)
{
    for (const deploy::IgnoredSetting& ignored : view.deployment().ignoredSettings)
        if (ignored.reason == reason)
            report.add(ignored.key.location, formatText(pattern, {ignored.key.value}));
}

void checkOperatorWritesNoConfig(const DeploymentView& view, RuleReporter& report)
{
    reportIgnoredResources(view, report, IgnoreReason::NoScrapeSelector,
        I18n::tr("The Prometheus %1 has no selector for scrape jobs, so the operator writes an empty configuration: no "
                 "jobs, rules or Alertmanagers."));
}

void checkOperatorIgnoresSecret(const DeploymentView& view, RuleReporter& report)
{
    reportIgnoredResources(view, report, IgnoreReason::SecretWithoutKey,
        I18n::tr(
            "The Secret %1 has no key alertmanager.yaml, so the operator uses its default configuration instead."));
}

void checkOperatorSkipsConfig(const DeploymentView& view, RuleReporter& report)
{
    reportIgnoredResources(view, report, IgnoreReason::RouteWithoutReceiver,
        I18n::tr(
            "The top route of the AlertmanagerConfig %1 has no receiver, so the operator skips the whole resource."));
}

} // namespace

const LintRule operatorWritesNoConfig{
    .id = "operator-writes-no-config",
    .severity = Severity::Error,
    .description = "A Prometheus resource has none of serviceMonitorSelector, podMonitorSelector, probeSelector and "
                   "scrapeConfigSelector, and no Secret holds a configuration for it.",
    .consequence = "By default the operator then manages no configuration. ruleSelector, alerting and "
                   "additionalScrapeConfigs have no effect, and no alert fires.",
    .fix = I18n::trNoop("Add serviceMonitorSelector: {} to the spec."),
    .evidence =
        "https://github.com/prometheus-operator/prometheus-operator/blob/v0.93.0/pkg/prometheus/server/operator.go",
    .requirements = RuleRequirements({needs::prometheusYml}),
    .check = checkOperatorWritesNoConfig,
    .lossHeadline = I18n::trNoop("No alert can fire. The other results assume that Prometheus has its configuration."),
};

const LintRule operatorIgnoresSecret{
    .id = "operator-ignores-secret",
    .severity = Severity::Error,
    .description = "The configuration Secret of an Alertmanager resource has no key alertmanager.yaml.",
    .consequence = "The operator reads no other key. Its default configuration sends every alert to a receiver that "
                   "notifies nobody.",
    .fix = I18n::trNoop("Name the key of the configuration alertmanager.yaml."),
    .evidence = "https://github.com/prometheus-operator/prometheus-operator/blob/v0.93.0/pkg/alertmanager/operator.go",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkOperatorIgnoresSecret,
    .lossHeadline = I18n::trNoop("Alertmanager does not get its configuration."),
};

const LintRule operatorSkipsConfig{
    .id = "operator-skips-config",
    .severity = Severity::Error,
    .description = "The top route of an AlertmanagerConfig names no receiver.",
    .consequence = "The operator skips the resource with all its routes, so none of its receivers is notified.",
    .fix = I18n::trNoop("Give the top route a receiver. It can be one without integrations."),
    .evidence = "https://github.com/prometheus-operator/prometheus-operator/blob/v0.93.0/pkg/alertmanager/validation/"
                "v1alpha1/validation.go",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkOperatorSkipsConfig,
    .lossHeadline = I18n::trNoop("A receiver never gets an alert."),
};

} // namespace halab::lint
