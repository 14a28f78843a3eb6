// Lint rules for the environment of the servers: the operator's namespace matchers, ignored Helm values and exposed
// admin endpoints.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::lint {

namespace {

void checkOperatorRefusesKey(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::IgnoredSetting& ignored : view.deployment().ignoredSettings)
        if (ignored.reason == deploy::IgnoredSetting::Reason::RefusedByOperator)
            report.add(ignored.key.location,
                formatText(I18n::tr("prometheus-operator 0.93 does not know %1, and refuses the whole configuration."),
                    {ignored.key.value}));
}

void checkNamespaceMatcher(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::IgnoredSetting& ignored : view.deployment().ignoredSettings)
        if (ignored.reason == deploy::IgnoredSetting::Reason::NamespaceMatcher)
            report.add(ignored.key.location,
                formatText(I18n::tr("%1 has no namespace label, so this route never matches it."),
                    {(ignored.subject.empty() ? I18n::tr("An alert") : ignored.subject)}));
}

void checkChartIgnoresValue(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::IgnoredSetting& ignored : view.deployment().ignoredSettings)
        if (ignored.reason == deploy::IgnoredSetting::Reason::NotReadByChart)
            report.add(ignored.key.location,
                formatText(I18n::tr("The chart ignores %1 here and uses its default values."), {ignored.key.value}));
}

/// Describes where other machines can reach the web port. Returns an empty string if the files show no such address.
std::string exposedWebAddress(const deploy::DeployedServer& server)
{
    const auto port = webPortOf(server);
    for (const deploy::PublishedPort& mapping : server.publishedPorts)
        if (mapping.port == port && mapping.tcp && !isLoopback(mapping.address))
            return (mapping.address.empty() ? I18n::tr("port ") : mapping.address + ":") +
                std::to_string(mapping.hostPort == 0 ? port : mapping.hostPort);
    if (hasOwnNetwork(server))
        return {};
    const deploy::SourceValue* flagValue = server.flag("web.listen-address");
    const std::string host = flagValue == nullptr ? std::string() : parseHostAndPort(flagValue->value).host;
    return isLoopback(host) || !server.areFlagsKnown
        ? std::string()
        : (host.empty() ? I18n::tr("port ") : host + ":") + std::to_string(port);
}

void checkLifecycleApiExposed(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.kind != deploy::ServerKind::Prometheus || server.flag("web.config.file") != nullptr)
            continue;
        const std::string address = exposedWebAddress(server);
        for (const std::string_view name : {"web.enable-lifecycle", "web.enable-admin-api"}) {
            const deploy::SourceValue* flagValue = server.flag(name);
            if (flagValue == nullptr || flagValue->value == "false" || address.empty())
                continue;
            const FindingMessage action = name == "web.enable-lifecycle"
                ? formatMessage(I18n::tr("stop %1"), asSubject(server.name))
                : formatMessage(I18n::tr("delete the samples of %1"), asSubject(server.name));
            report.add(
                flagValue->location, formatMessage(I18n::tr("Anyone who can reach %1 can %2."), address, action));
            break;
        }
    }
}

} // namespace

const LintRule operatorRefusesKey{
    .id = "operator-refuses-key",
    .severity = Severity::Error,
    .description = "An Alertmanager resource has an alertmanagerConfigSelector, and its configuration has a key that "
                   "the operator does not know. kube-prometheus-stack always sets this selector.",
    .consequence = "The operator starts no Alertmanager, or keeps the last configuration that it accepted.",
    .fix = I18n::trNoop("Remove the key. In place of a key that names a file, write the value itself."),
    .evidence = "PO#7159",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkOperatorRefusesKey,
    .lossHeadline = I18n::trNoop("A server does not start. The other results assume that it does."),
};

const LintRule namespaceMatcher{
    .id = "namespace-matcher",
    .severity = Severity::Warning,
    .description =
        "An AlertmanagerConfig routes alerts that have no namespace label, and the operator uses its default "
        "matcher strategy.",
    .consequence =
        "The operator adds a matcher for the namespace of the resource to the route. The alerts do not match "
        "it, so they go to the default receiver.",
    .fix = I18n::trNoop("Set alertmanagerConfigMatcherStrategy.type: None, or provide the configuration as a Secret."),
    .evidence = "PO#3737 PO#3954 PO#5860",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkNamespaceMatcher,
    .lossHeadline = I18n::trNoop("A route does not get the alerts that it asks for."),
};

const LintRule chartIgnoresValue{
    .id = "chart-ignores-it",
    .severity = Severity::Error,
    .description =
        "Values of kube-prometheus-stack are in a place that the chart ignores. This is the case for "
        "alertmanager.stringConfig without tplConfig: true. It is also the case for alertmanagerSpec outside "
        "alertmanager, and for prometheusSpec outside prometheus.",
    .consequence = "The chart uses its default values instead, and its default configuration notifies nobody.",
    .fix = I18n::trNoop(
        "Put these values below alertmanager.config, alertmanager.alertmanagerSpec or prometheus.prometheusSpec."),
    .evidence = "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/templates/"
                "alertmanager/secret.yaml",
    .requirements = RuleRequirements(),
    .check = checkChartIgnoresValue,
};

const LintRule lifecycleApiExposed{
    .id = "open-to-be-stopped",
    .severity = Severity::Warning,
    .description =
        "Anyone on the network can stop Prometheus or delete its samples. It runs with --web.enable-lifecycle or "
        "--web.enable-admin-api, its port is open beyond the machine, and no --web.config.file restricts access.",
    .consequence = "One request stops a server, and two requests stop the pair.",
    .fix = I18n::trNoop("Remove the flag, and reload Prometheus with SIGHUP."),
    .evidence = "https://prometheus.io/docs/operating/security/",
    .requirements = RuleRequirements({needs::prometheus(deploy::ServerAspect::Flags, "web.listen-address"),
        needs::prometheus(deploy::ServerAspect::Network)}),
    .check = checkLifecycleApiExposed,
};

} // namespace halab::lint
