#pragma once

// A deployment without lint findings (two Prometheus servers and two Alertmanagers on two machines), and helpers to
// modify and lint it. The model is built directly, because the deployment readers have their own tests.

#include "deploy/sources/source.h"
#include "lint/linter.h"

#include <QtGlobal>

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::test::deployed {

using namespace halab::deploy;

inline const std::map<std::string, std::string>& validConfigFiles()
{
    static const std::map<std::string, std::string> texts{{"prometheus.yml", R"yaml(global:
  scrape_interval: 30s
  external_labels:
    replica: ${REPLICA}
alerting:
  alert_relabel_configs:
  - {regex: replica, action: labeldrop}
  alertmanagers:
  - static_configs:
    - targets:
      - am-1:9093
      - am-2:9093
rule_files: [rules.yml]
scrape_configs:
- job_name: all
  static_configs:
  - targets: [prom-1:9090, prom-2:9090, am-1:9093, am-2:9093, node-1:9100]
)yaml"},
        {"rules.yml", R"yaml(groups:
- name: core
  rules:
  - alert: Down
    expr: up == 0
    for: 2m
    labels: {severity: page}
  - alert: Watchdog
    expr: vector(1)
)yaml"},
        {"alertmanager.yml", R"yaml(route:
  receiver: pager
  group_by: [job]
  group_interval: 5m
  repeat_interval: 4h
  routes:
  - matchers: [alertname = Watchdog]
    receiver: heartbeat
    repeat_interval: 5m
receivers:
- name: pager
  webhook_configs: [{url: "https://pager.example.com/"}]
- name: heartbeat
  webhook_configs: [{url: "https://heartbeat.example.com/"}]
)yaml"}};
    return texts;
}

/// A replacement of the first occurrence of `before` in `file` with `after`.
struct TextReplacement {
    std::string file, before, after;
};

/// A function that modifies the deployment model before it is linted.
using ModelChange = std::function<void(Deployment&)>;

inline DeployedServer& serverNamed(Deployment& deployment, const std::string& name)
{
    for (DeployedServer& server : deployment.servers)
        if (server.name == name)
            return server;
    qFatal("no server %s", name.c_str());
}

inline void setFlag(DeployedServer& server, const std::string& name, const std::string& value)
{
    std::erase_if(server.flags, [&](const ServerFlag& flag) { return flag.name == name; });
    server.flags.push_back({.name = name, .value = {.value = value, .location = server.location}});
}

/// Returns replica `number` of a correctly configured server, declared at `line` of compose.yaml.
inline DeployedServer makeValidServer(ServerKind kind, int number, int line)
{
    const bool isPrometheus = kind == ServerKind::Prometheus;
    const std::string name = (isPrometheus ? "prom-" : "am-") + std::to_string(number);
    DeployedServer out;
    out.kind = kind;
    out.name = name;
    out.names = {name};
    out.location = {.file = "compose.yaml", .line = line, .column = 3};
    out.image = isPrometheus ? "prom/prometheus:v3.13.2" : "prom/alertmanager:v0.34.0";
    out.version = isPrometheus ? Version{.major = 3, .minor = 13, .patch = 2} : Version{.major = 0, .minor = 34};
    out.machine = "machine-" + std::to_string(number);
    out.site = "here";
    out.storage = {.path = "/data",
        .identity = name,
        .outlivesServer = Tristate::Yes,
        .isNetworkFileSystem = Tristate::No,
        .location = out.location};
    setFlag(out, "config.file", isPrometheus ? "/etc/prometheus.yml" : "/etc/alertmanager.yml");
    if (isPrometheus) {
        out.environment["REPLICA"] = {.value = name, .location = out.location};
        return out;
    }
    for (const char* peer : {"am-1:9094", "am-2:9094"})
        out.flags.push_back({.name = "cluster.peer", .value = {.value = peer, .location = out.location}});
    out.gossipIngressPorts = {
        {.port = 9094, .address = {}, .hostPort = 9094, .tcp = true, .udp = true, .location = out.location}};
    return out;
}

/// Applies the changes to the valid deployment and returns its lint findings.
inline std::vector<lint::CheckFinding> lintWithChanges(
    const std::vector<TextReplacement>& textChanges, const ModelChange& modelChange = {})
{
    DeploymentInput input;
    input.files = validConfigFiles();
    for (const auto& [file, before, after] : textChanges) {
        std::string& text = input.files.at(file);
        const auto offset = text.find(before);
        if (offset == std::string::npos)
            qFatal("%s has no %s", file.c_str(), before.c_str());
        text.replace(offset, before.size(), after);
    }
    Deployment& deployment = input.deployment;
    int line = 1;
    for (const int number : {1, 2})
        for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
            deployment.servers.push_back(makeValidServer(kind, number, line += 10));
    for (DeployedServer& server : deployment.servers)
        for (const auto& [name, text] : input.files)
            server.files.push_back(
                {.path = "/etc/" + name, .document = documentOf(input, name), .mountLocation = server.location});
    DeployedServer node;
    node.name = "node-1";
    node.names = {"node-1"};
    node.site = "here";
    deployment.servers.push_back(std::move(node));
    if (modelChange)
        modelChange(deployment);
    readSetups(deployment);
    return lint::checkDeployment(input);
}

/// Lints a valid HA pair after applying the given changes to it. Returns the sorted rule IDs of the findings.
inline std::vector<std::string> triggeredRuleIds(
    const std::vector<TextReplacement>& textChanges, const ModelChange& modelChange = {})
{
    std::vector<std::string> out;
    for (const lint::CheckFinding& finding : lintWithChanges(textChanges, modelChange))
        out.push_back(finding.rule);
    std::ranges::sort(out);
    return out;
}

} // namespace halab::test::deployed
