// Lint rules for the heartbeat (dead man's switch): an alert that always fires, so that its absence reveals a
// monitoring failure.

#include "base/durations.h"
#include "base/i18n.h"
#include "lint/heartbeats.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::lint {

namespace {

const deploy::AlertRule* findHeartbeatRule(const DeploymentView& view, const deploy::PrometheusSetup& setup)
{
    const auto found = std::ranges::find_if(
        setup.alerts, [&](const deploy::AlertRule& alert) { return isHeartbeatOf(setup, view.expressionOf(alert)); });
    return found == setup.alerts.end() ? nullptr : &*found;
}

void checkHeartbeatMissing(const DeploymentView& view, RuleReporter& report)
{
    if (view.deployment().hasRealIntervals) // A design is judged as exported, and its export adds the heartbeat.
        return;
    const deploy::PrometheusSetup* first = nullptr;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        const deploy::PrometheusSetup& setup = *server.prometheus;
        if (!areAllRulesLoaded(setup) || findHeartbeatRule(view, setup) != nullptr)
            return;
        if (first == nullptr && maySendAlerts(setup))
            first = &setup;
    }
    if (first != nullptr)
        report.add(first->ruleFiles.empty() ? first->location : first->ruleFiles.front().location,
            I18n::tr("There is no heartbeat alert. If the whole monitoring fails, nobody is notified."));
}

/// Returns the alert's labels after external labels and relabelling are applied. Returns std::nullopt if a label is
/// templated or unknown, or if relabelling drops the alert.
std::optional<std::map<std::string, std::string>> labelsSentToAlertmanager(
    const deploy::DeployedServer& server, const deploy::AlertRule& alert)
{
    auto out = externalLabelsOf(server);
    if (!out || !server.prometheus->isAlertRelabellingKnown)
        return std::nullopt;
    for (const auto& [name, value] : alert.labels) {
        if (value.contains("{{"))
            return std::nullopt;
        (*out)[name] = value;
    }
    (*out)["alertname"] = alert.name.value;
    auto labels = model::Labels::from({out->begin(), out->end()});
    if (!prometheus::relabel(labels, server.prometheus->alertRelabelling))
        return std::nullopt;
    out->clear();
    for (const auto& [name, value] : labels)
        (*out)[std::string(name)] = value;
    return out;
}

/// Returns why the route is unsuitable for a heartbeat, or an empty string if no problem is known.
std::string describeHeartbeatRouteProblem(
    const deploy::AlertRule& alert, const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route)
{
    constexpr Duration repeatIntervalMax = std::chrono::hours{1};
    const deploy::DeployedReceiver* receiver = setup.receiver(route.receiver.value);
    if (receiver == nullptr || !route.receiver.known)
        return {};
    if (receiver->integrations.empty())
        return formatText(I18n::tr("The heartbeat alert %1 goes to the receiver %2, which notifies nobody."),
            {alert.name.value, route.receiver.value});
    if (route.repeatInterval > repeatIntervalMax)
        return formatText(
            I18n::tr("The heartbeat alert %1 is only sent every %2. A failure would be noticed just as late."),
            {alert.name.value, formatDuration(route.repeatInterval)});
    return {};
}

/// Checks how the Alertmanager `to` routes `alert`, the heartbeat of the Prometheus `from`. Reports a finding if every
/// matching route notifies nobody or repeats too rarely.
void checkHeartbeatRoutes(const deploy::DeployedServer& from, const deploy::AlertRule& alert,
    const deploy::DeployedServer& to, RuleReporter& report)
{
    const auto labels = labelsSentToAlertmanager(from, alert);
    if (!labels || !to.alertmanager)
        return;
    const auto routes = to.alertmanager->matchingRoutes(*labels);
    const auto problemOf = [&](const auto* route) {
        return describeHeartbeatRouteProblem(alert, *to.alertmanager, *route);
    };
    if (routes.empty() || std::ranges::any_of(routes, &std::string::empty, problemOf))
        return; // one working route is enough
    const auto notifying = std::ranges::find_if(routes,
        [&](const auto* route) { return !to.alertmanager->receiver(route->receiver.value)->integrations.empty(); });
    const deploy::DeployedRoute* route = notifying != routes.end() ? *notifying : routes.front();
    report.add(route->location, problemOf(route));
}

void checkHeartbeatMuted(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        const deploy::AlertRule* alert = findHeartbeatRule(view, *server.prometheus);
        if (alert == nullptr)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
            for (const auto* targets : {&entry.targets.staticTargets, &entry.targets.dnsTargets})
                for (const deploy::SourceValue& target : *targets)
                    for (const deploy::DeployedServer* member :
                        view.resolveAddress(server, target, deploy::ServerKind::Alertmanager).servers)
                        checkHeartbeatRoutes(server, *alert, *member, report);
    }
}

} // namespace

const LintRule noDeadMansSwitch{
    .id = "no-dead-mans-switch",
    .severity = Severity::Warning,
    .description = "No alert fires all the time. Such a heartbeat alert needs no metric: its expression is vector(1).",
    .consequence =
        "If both Prometheus servers, all Alertmanagers or the connection to the pager fail, you hear nothing. "
        "That looks the same as a quiet day.",
    .fix = I18n::trNoop("Add an alert called Watchdog with expr: vector(1). Send it to an external service that warns "
                        "you when the notifications stop."),
    .evidence = "AM#1593 P#1879 https://github.com/ministryofjustice/cloud-platform/issues/146",
    .requirements = RuleRequirements({needs::prometheusYml, needs::expressions}),
    .check = checkHeartbeatMissing,
};

const LintRule deadMansSwitchMuted{
    .id = "dead-mans-switch-muted",
    .severity = Severity::Warning,
    .description =
        "The heartbeat alert goes to a receiver without integrations, or is repeated less than once an hour.",
    .consequence = "Nobody notices in time when the monitoring fails. This is the default in kube-prometheus-stack.",
    .fix = I18n::trNoop("Give the heartbeat alert its own route to a heartbeat service, with repeat_interval: 5m."),
    .evidence =
        "https://github.com/alexbakker/alertmanager-ntfy/issues/17 "
        "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/values.yaml",
    .requirements = RuleRequirements({needs::alertingSection, needs::expressions,
        needs::alertmanager(deploy::ServerAspect::Configuration, "matchers")}),
    .check = checkHeartbeatMuted,
};

} // namespace halab::lint
