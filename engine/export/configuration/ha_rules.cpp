// Generates the alerting rules with which an exported setup monitors itself.

#include "base/durations.h"
#include "export/plan.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>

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
    expr: @STOPPED@
    for: @HOLDS@
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} is down. The remaining Prometheus servers still send alerts."

)";

constexpr std::string_view alertmanagerRulesTemplate = R"(  - alert: AlertmanagerAlone
    expr: max_over_time(alertmanager_cluster_members[5m]) < @N@
    for: 5m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} sees {{ $value }} of @N@ members of its cluster: notifications may come twice."

  - alert: AlertmanagerCannotNotify
    expr: sum by (instance, integration) (increase(alertmanager_notifications_failed_total[15m])) > 0
    for: 1m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} has given up a notification by {{ $labels.integration }}."

  - alert: AlertmanagerConfigsDiffer
    expr: count(count_values("config_hash", alertmanager_config_hash)) > 1
    for: 20m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: The Alertmanagers run with different configurations.

)";

constexpr std::string_view alertDeliveryRulesTemplate = R"(  - alert: PrometheusMissesAlertmanagers
    expr: max_over_time(prometheus_notifications_alertmanagers_discovered[5m]) < @N@
    for: 10m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} knows {{ $value }} of @N@ Alertmanagers."

  - alert: PrometheusCannotNotify
    expr: rate(prometheus_notifications_errors_total[5m]) > 0
    for: 15m
    labels:
      severity: @SEVERITY@
    annotations:
      summary: "{{ $labels.instance }} cannot deliver alerts to {{ $labels.alertmanager }}."
)";

/// Common values of the severity label, most urgent first.
constexpr std::array<std::string_view, 14> severitiesByUrgency{"page", "critical", "crit", "emergency", "disaster",
    "fatal", "p1", "sev1", "high", "error", "major", "alert", "warning", "warn"};

/// Returns the severity values used in rule labels and in the routes' equality matchers. Skips "none", "info" and
/// templated values.
std::set<std::string> collectSeverities(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    const auto add = [&](const std::string& value) {
        if (value != "none" && value != "info" && value.find_first_of("{$") == std::string::npos && !value.empty())
            out.insert(value);
    };
    const std::function<void(const deploy::DeployedRoute&)> addFromRoute = [&](const deploy::DeployedRoute& route) {
        for (const model::Matcher& matcher : route.matchers)
            if (matcher.name() == "severity" && matcher.type() == model::Matcher::Type::Equal)
                add(matcher.value());
        std::ranges::for_each(route.routes, addFromRoute);
    };
    for (const deploy::DeployedServer& server : deployment.servers) {
        for (const deploy::AlertRule& alert :
            server.prometheus ? server.prometheus->alerts : std::vector<deploy::AlertRule>())
            if (const auto severity = alert.labels.find("severity"); severity != alert.labels.end())
                add(severity->second);
        if (server.alertmanager)
            addFromRoute(server.alertmanager->route);
    }
    return out;
}

} // namespace

std::string findPagingSeverity(const deploy::Deployment& deployment)
{
    const auto known = collectSeverities(deployment);
    for (const std::string_view value : severitiesByUrgency)
        if (known.contains(std::string(value)))
            return std::string(value);
    return known.empty() ? std::string(severitiesByUrgency.front()) : *known.begin(); // "s1" before "s2"
}

std::string renderHaRules(const ExportPlan& plan, const HaRuleOptions& options)
{
    const std::size_t members = plan.alertmanager.size();
    std::string out(haRulesHeader);
    out.append(plan.hasOwnHeartbeat || members == 0 ? "" : watchdogRule)
        .append(options.upSelector.empty() ? "" : prometheusDownRuleTemplate)
        .append(members > 1 ? alertmanagerRulesTemplate : "")
        .append(options.alertmanagerCount > 0 ? alertDeliveryRulesTemplate : "");
    while (out.ends_with("\n\n"))
        out.pop_back();
    return fillPlaceholders(out,
        {{"N", std::to_string(options.alertmanagerCount)}, {"SEVERITY", yaml::quoteScalar(plan.severity)},
            {"STOPPED", yaml::quoteScalar(options.upSelector + " == 0")},
            {"HOLDS", formatDuration(options.forDuration)}, {"HEARTBEAT", yaml::quoteScalar(plan.heartbeatAlert)}});
}

} // namespace halab::exports
