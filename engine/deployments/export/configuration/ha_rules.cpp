// Generates the alerting rules with which an exported setup monitors itself.

#include "base/durations.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/rule_tests.h"
#include "export/configuration/second_receiver.h"
#include "export/plan.h"
#include "settings/severities.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>

namespace halab::exports {

namespace {

constexpr std::string_view haRulesHeader =
    R"(# The pair watches itself. Written by the export; this file is not part of the lab.
groups:
- name: high-availability
  rules:
)";

constexpr std::string_view watchdogRule = R"(  - alert: @HEARTBEAT@
    # Always fires. Its notifications are a heartbeat: if they stop, alerting no longer works.
    expr: vector(1)
    labels:
      severity: none
    annotations:
      summary: Alerting works from end to end.

)";

constexpr std::string_view prometheusDownRuleTemplate = R"(  - alert: PrometheusDown
    expr: |-
      up{@PROMETHEUS@} == 0
    for: @HOLDS@
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} is down. The remaining Prometheus servers still send alerts."

)";

constexpr std::string_view alertmanagerRulesTemplate = R"(  - alert: AlertmanagerAlone
    expr: |-
      max_over_time(alertmanager_cluster_members{@ALERTMANAGER@}[5m]) < @N@
      @UNLESS-PROMETHEUS-DOWN@
    for: 5m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} sees {{ $value }} of @N@ members of its cluster: notifications may come twice."

  - alert: AlertmanagerCannotNotify
    expr: |-
      sum by (instance, integration) (
        increase(alertmanager_notifications_failed_total{@ALERTMANAGER@}[15m])
      ) > 0
    for: 1m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} has given up a notification by {{ $labels.integration }}."

  - alert: AlertmanagerConfigsDiffer
    expr: |-
      count(count_values("config_hash", alertmanager_config_hash{@ALERTMANAGER@})) > 1
    for: 20m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: The Alertmanagers run with different configurations.

)";

constexpr std::string_view alertmanagerReloadRuleTemplate = R"(  - alert: AlertmanagerReloadFailed
    expr: |-
      alertmanager_config_last_reload_successful{@ALERTMANAGER@} == 0
    for: 10m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} has refused its files. It runs with the old ones, and would not start again."

)";

constexpr std::string_view prometheusRulesTemplate = R"(  - alert: PrometheusMissesAlertmanagers
    expr: |-
      max_over_time(prometheus_notifications_alertmanagers_discovered{@PROMETHEUS@}[5m]) < @N@
    for: 10m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} knows {{ $value }} of @N@ Alertmanagers."

  - alert: PrometheusCannotNotify
    expr: |-
      rate(prometheus_notifications_errors_total{@PROMETHEUS@}[5m]) > 0
      @UNLESS-MEMBER-MISSING@
    for: 10m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} cannot deliver alerts to {{ $labels.alertmanager }}."

  - alert: PrometheusReloadFailed
    expr: |-
      prometheus_config_last_reload_successful{@PROMETHEUS@} == 0
    for: 10m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} has refused its files. It runs with the old ones, and would not start again."

  - alert: PrometheusRulesFail
    expr: |-
      sum by (instance, rule_group) (
        increase(prometheus_rule_evaluation_failures_total{@PROMETHEUS@}[10m])
      ) > 0
    for: 15m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} cannot evaluate a rule of {{ $labels.rule_group }}, so that rule cannot fire."

)";

constexpr std::string_view remoteWriteRuleTemplate = R"(  - alert: PrometheusCannotWrite
    expr: |-
      sum by (instance, remote_name) (
        rate(prometheus_remote_storage_samples_failed_total{@PROMETHEUS@}[5m]) > 0
        or rate(prometheus_remote_storage_samples_retried_total{@PROMETHEUS@}[5m]) > 0
      )
    for: 15m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} cannot write samples to the remote store {{ $labels.remote_name }}."
)";

/// The chart discovers its servers, so a missing pod has no `up` series that could be 0. The rule therefore counts the
/// running servers. The endpoint filter excludes each pod's config reloader, which the chart scrapes under the same
/// job.
constexpr std::string_view chartDownExpression = R"(count(up{job=~".+-prometheus", endpoint="http-web"} == 1) < @N@)";
constexpr std::string_view chartDownRuleTemplate = R"(- name: servers
  rules:
  - alert: PrometheusDown
    expr: @EXPRESSION@
    for: 5m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "@SUMMARY@"
)";

/// The series of the first server that must make an added rule fire.
struct AddedAlertCause {
    std::string_view alert;
    deploy::ServerKind kind;
    std::string_view metric;
    std::string_view healthyValues, faultyValues; ///< As in RuleScenario::Series. @N@ is the number of Alertmanagers.
};
constexpr auto addedAlertCauses = std::to_array<AddedAlertCause>({
    {"PrometheusDown", deploy::ServerKind::Prometheus, "up", "1", "0"},
    {"AlertmanagerAlone", deploy::ServerKind::Alertmanager, "alertmanager_cluster_members", "@N@", "@FEWER@"},
    {failedNotificationsAlert, deploy::ServerKind::Alertmanager, "alertmanager_notifications_failed_total", "3", "0+1"},
    {"AlertmanagerConfigsDiffer", deploy::ServerKind::Alertmanager, "alertmanager_config_hash", "7", "8"},
    {"AlertmanagerReloadFailed", deploy::ServerKind::Alertmanager, "alertmanager_config_last_reload_successful", "1",
        "0"},
    {"PrometheusMissesAlertmanagers", deploy::ServerKind::Prometheus,
        "prometheus_notifications_alertmanagers_discovered", "@N@", "@FEWER@"},
    {"PrometheusCannotNotify", deploy::ServerKind::Prometheus, "prometheus_notifications_errors_total", "3", "0+1"},
    {"PrometheusReloadFailed", deploy::ServerKind::Prometheus, "prometheus_config_last_reload_successful", "1", "0"},
    {"PrometheusRulesFail", deploy::ServerKind::Prometheus, "prometheus_rule_evaluation_failures_total", "3", "0+1"},
    {"PrometheusCannotWrite", deploy::ServerKind::Prometheus, "prometheus_remote_storage_samples_retried_total", "3",
        "0+1"},
});
constexpr Duration ruleTestDuration = std::chrono::minutes{25}; ///< Longer than each fixed `for`.

// A dead machine has three symptoms. These lines leave it to the first alert, so that it pages once.
constexpr std::string_view unlessPrometheusDown = "      unless on () count(up{@PROMETHEUS@} == 1) < @SERVERS@\n";
constexpr std::string_view unlessMemberMissing =
    "      unless on () min(alertmanager_cluster_members{@ALERTMANAGER@}) < @N@\n";

/// Returns the severity values used in rule labels and in the routes' equality matchers. Skips "none", "info" and
/// templated values.
std::set<std::string> collectSeverities(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    const auto add = [&](const std::string& value) {
        if (value != "none" && value != "info" && value.find_first_of("{$") == std::string::npos && !value.empty())
            out.insert(value);
    };
    for (const deploy::DeployedServer& server : deployment.servers) {
        for (const deploy::AlertRule& alert :
            server.prometheus ? server.prometheus->alerts : std::vector<deploy::AlertRule>())
            if (const auto severity = alert.labels.find("severity"); severity != alert.labels.end())
                add(severity->second);
        if (server.alertmanager)
            for (const deploy::DeployedRoute* route : server.alertmanager->route.flattened())
                for (const model::Matcher& matcher : route->matchers)
                    if (matcher.name() == "severity" && matcher.type() == model::Matcher::Type::Equal)
                        add(matcher.value());
    }
    return out;
}

/// Returns the series of `cause` for all servers of its kind. If `isFaulty` is true, the first server has the fault.
std::vector<RuleScenario::Series> seriesOfCause(
    const AddedAlertCause& cause, const HaRuleOptions& options, bool isFaulty)
{
    const std::size_t count = std::max<std::size_t>(options.alertmanagerCount, 1);
    const auto& servers =
        (cause.kind == deploy::ServerKind::Prometheus ? options.prometheus : options.alertmanager).labels;
    std::vector<RuleScenario::Series> out;
    out.reserve(servers.size());
    for (const model::Labels& server : servers)
        out.push_back({std::string(cause.metric), server,
            fillPlaceholders(isFaulty && out.empty() ? cause.faultyValues : cause.healthyValues,
                {{"N", std::to_string(count)}, {"FEWER", std::to_string(count - 1)}})});
    return out;
}

std::set<std::string> collectOwnAlertNames(const ExportPlan& plan)
{
    std::set<std::string> out;
    for (const PlannedServer& member : plan.prometheus.members)
        if (member.server != nullptr && member.server->prometheus)
            out.merge(listOwnAlertNames(*member.server->prometheus));
    return out;
}

/// Returns a healthy scenario, one for each alert in the rule file `text`, and one for a dead machine.
std::vector<RuleScenario> listRuleScenarios(const ExportPlan& plan, const HaRuleOptions& options,
    const std::string& text, const std::set<std::string>& takenNames)
{
    const auto hasAlert = [&](std::string_view name) {
        return text.contains("- alert: " + chooseAlertName(std::string(name), takenNames) + "\n");
    };
    const auto alertNamed = [&](std::string_view name) {
        return model::Labels{
            {"alertname", chooseAlertName(std::string(name), takenNames)}, {"severity", plan.severity}};
    };
    std::vector<RuleScenario> out{{.name = "All servers are healthy"}};
    RuleScenario deadMachine{.name = "A dead machine gives no second alert"};
    for (const AddedAlertCause& cause : addedAlertCauses) {
        const auto faulty = seriesOfCause(cause, options, true);
        if (std::ranges::contains(
                std::array<std::string_view, 3>{"PrometheusDown", "AlertmanagerAlone", "PrometheusCannotNotify"},
                cause.alert))
            deadMachine.series.append_range(faulty);
        if (!hasAlert(cause.alert))
            continue;
        std::ranges::move(seriesOfCause(cause, options, false), std::back_inserter(out.front().series));
        out.push_back({std::string(cause.alert) + " fires", faulty, {alertNamed(cause.alert)}});
    }
    if (hasAlert("PrometheusDown"))
        deadMachine.alerts.push_back(alertNamed("PrometheusDown"));
    if (hasAlert("AlertmanagerAlone") && plan.prometheus.size() > 1 && plan.prometheus.shardCount == 1)
        out.push_back(std::move(deadMachine));
    for (RuleScenario& scenario : out)
        if (text.contains("- alert: " + yaml::quoteScalar(plan.heartbeatAlert) + "\n"))
            scenario.alerts.push_back({{"alertname", plan.heartbeatAlert}, {"severity", "none"}});
    return out;
}

} // namespace

bool isAddedAlert(std::string_view name)
{
    while (name.starts_with("Pair")) // see chooseAlertName()
        name.remove_prefix(std::string_view("Pair").size());
    return std::ranges::contains(addedAlertCauses, name, &AddedAlertCause::alert);
}

std::string findPagingSeverity(const deploy::Deployment& deployment)
{
    // A design's first rule is HA Lab's own, so only the routes show the user's choice.
    for (const deploy::DeployedServer& server : deployment.servers)
        if (deployment.hasRealIntervals && server.alertmanager)
            if (auto routed = deploy::findRoutedUrgentSeverity(*server.alertmanager); !routed.empty())
                return routed;
    const auto known = collectSeverities(deployment);
    using Values = std::span<const std::string_view>;
    for (const Values values : {Values(deploy::urgentSeverities), Values(deploy::lesserSeverities)})
        for (const std::string_view value : values)
            if (known.contains(std::string(value)))
                return std::string(value);
    return known.empty() ? std::string(deploy::urgentSeverities.front()) : *known.begin(); // "s1" before "s2"
}

std::string formatHeartbeatRule(const std::string& alert)
{
    return fillPlaceholders(watchdogRule, {{"HEARTBEAT", yaml::quoteScalar(alert)}});
}

std::string formatSelfMonitoringRules(const WatchedServers& servers, const HaRuleOptions& options)
{
    const std::size_t members = servers.alertmanagerCount;
    std::string out;
    out.append(options.needsDownAlert ? prometheusDownRuleTemplate : "")
        .append(members > 1 ? alertmanagerRulesTemplate : "")
        .append(members > 0 ? alertmanagerReloadRuleTemplate : "")
        .append(options.alertmanagerCount > 0 ? prometheusRulesTemplate : "")
        .append(options.alertmanagerCount > 0 && options.hasRemoteWrite ? remoteWriteRuleTemplate : "");
    while (out.ends_with("\n\n"))
        out.pop_back();
    for (const AddedAlertCause& cause : addedAlertCauses) {
        const std::string name(cause.alert);
        replaceAll(out, "alert: " + name + "\n", "alert: " + chooseAlertName(name, servers.takenNames) + "\n");
    }
    std::string labels = yaml::quoteScalar(servers.severity);
    for (const auto& [name, value] : servers.routingLabels)
        labels += "\n      " + yaml::quoteScalar(name) + ": " + yaml::quoteScalar(value);
    // A shard scrapes only some of the servers, so it cannot count them.
    const bool countsServers = servers.prometheusCount > 1 && !servers.isSharded;
    return fillPlaceholders(out,
        {{"UNLESS-PROMETHEUS-DOWN", std::string(countsServers ? unlessPrometheusDown : "")},
            {"UNLESS-MEMBER-MISSING", std::string(members > 1 ? unlessMemberMissing : "")},
            {"N", std::to_string(options.alertmanagerCount)}, {"SERVERS", std::to_string(servers.prometheusCount)},
            {"SEVERITY", labels}, {"HOLDS", formatDuration(options.forDuration)},
            {"PROMETHEUS", options.prometheus.matchers}, {"ALERTMANAGER", options.alertmanager.matchers}});
}

AddedRules renderHaRules(const ExportPlan& plan, const HaRuleOptions& options)
{
    const auto takenNames = collectOwnAlertNames(plan);
    const std::string out = std::string(haRulesHeader) +
        (plan.hasOwnHeartbeat || plan.alertmanager.empty() ? "" : formatHeartbeatRule(plan.heartbeatAlert)) +
        formatSelfMonitoringRules({.prometheusCount = plan.prometheus.size(),
                                      .alertmanagerCount = plan.alertmanager.size(),
                                      .isSharded = plan.prometheus.shardCount > 1,
                                      .severity = plan.severity,
                                      .takenNames = takenNames},
            options);
    const Duration duration = std::max<Duration>(ruleTestDuration, options.forDuration + std::chrono::minutes{2});
    return {
        .path = {}, .text = out, .tests = renderRuleTests(listRuleScenarios(plan, options, out, takenNames), duration)};
}

bool isChartDownGroup(const yaml::Node& group)
{
    const auto& rules = yaml::itemsOf(&group, "rules");
    return rules.size() == 1 && yaml::memberText(rules.data(), "alert") == "PrometheusDown" &&
        yaml::memberText(rules.data(), "expr").contains("endpoint=\"http-web\"");
}

AddedRules renderChartDownRule(const ExportPlan& plan)
{
    const HaRuleOptions options{.prometheus = findServerSeries(plan, plan.prometheus, {})};
    const bool counts = plan.usesChartMonitors();
    const std::string text = fillPlaceholders(chartDownRuleTemplate,
        {{"EXPRESSION", counts ? std::string(chartDownExpression) : "up{" + options.prometheus.matchers + "} == 0"},
            {"SUMMARY",
                counts ? "Only {{ $value }} of @N@ Prometheus servers are up." : "{{ $labels.instance }} is down."},
            {"N", std::to_string(plan.prometheus.size())}, {"SEVERITY", yaml::quoteScalar(plan.severity)}});
    return {.path = {},
        .text = text,
        .tests = renderRuleTests(listRuleScenarios(plan, options, text, {}), ruleTestDuration)};
}

} // namespace halab::exports
