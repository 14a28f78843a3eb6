// Measures how the CPU time of `check` and `export` grows with the number of teams that share one operator-managed
// pair. Each team has a Service, a ServiceMonitor, a PrometheusRule and an AlertmanagerConfig. The last lines are for
// one team with many rules, and for a Compose pair with a route, a rule and a secret URL for each of many receivers.
//
//     benchmark_teams

#include "base/text.h"
#include "convert/export_with_diagram.h"
#include "deploy/sources/source.h"
#include "export/target.h"
#include "lint/linter.h"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <functional>
#include <limits>

using namespace halab;

namespace {

constexpr char serversYaml[] = R"yaml(apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main, namespace: watch}
spec: {replicas: 2, ruleSelector: {}, ruleNamespaceSelector: {}, serviceMonitorSelector: {},
  serviceMonitorNamespaceSelector: {}, alerting: {alertmanagers: [{name: alertmanager-operated, port: web}]}}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main, namespace: watch}
spec: {replicas: 3, alertmanagerConfigSelector: {}, alertmanagerConfigNamespaceSelector: {}}
)yaml";

std::map<std::string, std::string> makeFiles(int teamCount)
{
    const auto object = [](const std::string& version, const std::string& kind, const std::string& spec) {
        return "---\napiVersion: " + version + "\nkind: " + kind +
            "\nmetadata: {name: shop, namespace: TEAM, labels: {app: TEAM}}\nspec: " + spec + "\n";
    };
    const std::string group = "monitoring.coreos.com/v1";
    const std::string team = object("v1", "Service", "{selector: {app: TEAM}, ports: [{name: web, port: 80}]}") +
        object(group, "ServiceMonitor", "{selector: {matchLabels: {app: TEAM}}, endpoints: [{port: web}]}") +
        object(group, "PrometheusRule",
            "{groups: [{name: TEAM, rules: [{alert: Gone, expr: 'up{namespace=\"TEAM\"} == 0', for: 5m}]}]}") +
        object(group + "alpha1", "AlertmanagerConfig",
            "{route: {receiver: chat}, receivers: [{name: chat, webhookConfigs: [{url: 'http://TEAM.example/'}]}]}");
    std::map<std::string, std::string> out{{"servers.yaml", serversYaml}};
    for (int i = 0; i < teamCount; ++i) {
        const std::string name = "team" + std::to_string(i);
        replaceAll(out[name + ".yaml"] = team, "TEAM", name);
    }
    return out;
}

/// Returns the files of one team with five rules for each of `metricCount` metrics.
std::map<std::string, std::string> makeRuleFiles(int metricCount)
{
    auto out = makeFiles(1);
    for (int i = 0; i < metricCount; ++i) {
        const std::string name = "metric" + std::to_string(i);
        std::string& text = out[name + ".yaml"] =
            "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: NAME, namespace: team0}\n"
            "spec:\n  groups:\n  - name: NAME\n    rules:\n"
            "    - {record: 'job:NAME:rate', expr: 'sum by (job) (rate(NAME_total[5m]))'}\n"
            "    - {alert: NAMEHigh, expr: 'job:NAME:rate > 10', for: 5m}\n"
            "    - {alert: NAMEGone, expr: 'absent(NAME_total)'}\n"
            "    - {alert: NAMEFails, expr: 'NAME_errors / NAME_total > 0.1', labels: {severity: page}}\n"
            "    - {alert: NAMEFull, expr: 'predict_linear(NAME_free[1h], 3600) < 0'}\n";
        replaceAll(text, "NAME", name);
    }
    return out;
}

std::map<std::string, std::string> makeReceiverFiles(int receiverCount)
{
    std::string routes, receivers, rules;
    for (int i = 0; i < receiverCount; ++i) {
        const std::string name = "team" + std::to_string(i);
        routes += "  - receiver: " + name + "\n    matchers: [team=" + name + "]\n";
        receivers += "- name: " + name +
            "\n  slack_configs:\n  - api_url: https://hooks.slack.com/services/T01/B01/Xk29fjq8Lw" + name + "\n";
        rules += "  - alert: Load" + name + "\n    expr: node_load1 > 9\n    labels: {team: " + name + "}\n";
    }
    return {{"compose.yaml", R"yaml(services:
  prometheus: {image: "prom/prometheus:v3.5.0", volumes: [".:/etc/prometheus"], deploy: {replicas: 2}}
  alertmanager: {image: "prom/alertmanager:v0.28.1", volumes: [".:/etc/alertmanager"], deploy: {replicas: 2}}
)yaml"},
        {"prometheus.yml",
            "rule_files: [rules.yml]\nscrape_configs:\n- {job_name: node, static_configs: [{targets: "
            "['web:9100']}]}\n"},
        {"rules.yml", "groups:\n- name: teams\n  rules:\n" + rules},
        {"alertmanager.yml", "route:\n  receiver: team0\n  routes:\n" + routes + "receivers:\n" + receivers}};
}

using Command = std::function<void(const deploy::DeploymentInput&)>;

/// Returns the shortest of three times that `command` needs to read and process the files, in milliseconds.
double measure(const std::map<std::string, std::string>& files, const Command& command)
{
    double best = std::numeric_limits<double>::max();
    for (int i = 0; i < 3; ++i) {
        const std::clock_t start = std::clock();
        command(deploy::readDeployment(files));
        best = std::min(best, 1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
    }
    return best;
}

void report(
    const char* name, std::map<std::string, std::string> (*makeInput)(int), const Command& command, int size = 40)
{
    const double few = measure(makeInput(size), command), many = measure(makeInput(10 * size), command);
    std::printf("%-17s small %6.0f ms, ten times as large %6.0f ms, ratio %.1f\n", name, few, many, many / few);
}

} // namespace

int main()
{
    bool hasFailed = false;
    const auto check = [&](const auto& input) { hasFailed = lint::checkDeployment(input).empty() || hasFailed; };
    const auto write = [&](const auto& input) {
        hasFailed =
            !exports::exportDeployment(input.deployment, *exports::findExportTarget("operator"), {}) || hasFailed;
    };
    report("check, teams", makeFiles, check);
    report("export, teams", makeFiles, write);
    report("export, rules", makeRuleFiles, write);
    const auto writeCompose = [&](const auto& input) {
        hasFailed =
            !convert::exportWithDiagram(input.deployment, *exports::findExportTarget("compose"), {}) || hasFailed;
    };
    report("export, receivers", makeReceiverFiles, writeCompose, 120);
    return hasFailed ? 1 : 0;
}
