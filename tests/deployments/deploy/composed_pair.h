#pragma once

// A test fixture: a correct HA pair as a Compose file with three config files, and helpers to modify and lint it.

#include "deploy/sources/source.h"
#include "lint/coverage.h"
#include "lint/linter.h"

#include <QtGlobal>

#include <map>
#include <string>

namespace halab::test::composed {

/// File contents by path.
using ComposeFileTexts = std::map<std::string, std::string>;

inline constexpr char prometheusYml[] = R"yaml(global:
  scrape_interval: 15s
  scrape_timeout: 10s
  external_labels:
    site: harbour
rule_files:
- rules.yml
alerting:
  alert_relabel_configs:
  - regex: replica
    action: labeldrop
  alertmanagers:
  - scheme: http
    static_configs:
    - targets: [horn-1:9093, horn-2:9093]
scrape_configs:
- job_name: watchers
  static_configs:
  - targets: [eye-1:9090, eye-2:9090, horn-1:9093, horn-2:9093]
- job_name: buoys
  metrics_path: /metrics
  honor_labels: true
  sample_limit: 5000
  static_configs:
  - targets: [buoy:9100]
    labels:
      quay: north
  relabel_configs:
  - source_labels: [quay]
    regex: (.+)
    target_label: place
)yaml";

inline constexpr char rulesYml[] = R"yaml(groups:
- name: harbour
  interval: 30s
  rules:
  - record: job:up:sum
    expr: sum by (job) (up)
  - alert: Down
    expr: up == 0
    for: 2m
    labels:
      severity: page
    annotations:
      summary: '{{ $labels.instance }} is down'
  - alert: Watchdog
    expr: vector(1)
)yaml";

inline constexpr char alertmanagerYml[] = R"yaml(global:
  resolve_timeout: 5m
  smtp_smarthost: mail.example.org:25
  smtp_from: horn@example.org
route:
  receiver: pager
  group_by: [job]
  group_wait: 30s
  routes:
  - matchers: [alertname = Watchdog]
    receiver: heartbeat
    repeat_interval: 5m
    continue: false
inhibit_rules:
- source_matchers: [severity = page]
  target_matchers: [severity = ticket]
  equal: [job]
receivers:
- name: pager
  webhook_configs:
  - url: https://pager.example.org/
    send_resolved: true
  email_configs:
  - to: crew@example.org
    text: '{{ .CommonLabels.job }}'
- name: heartbeat
  webhook_configs:
  - url: https://heartbeat.example.org/
)yaml";

/// Returns the files of the HA pair with the given image tags.
inline ComposeFileTexts makePairFiles(
    const std::string& prometheusTag = "v3.5.0", const std::string& alertmanagerTag = "v0.28.1")
{
    std::string compose = "services:\n";
    for (const std::string number : {"1", "2"}) {
        compose += "  eye-" + number + ":\n    image: prom/prometheus:" + prometheusTag +
            "\n    command: [--config.file=/conf/prometheus.yml, --storage.tsdb.path=/data]\n"
            "    volumes: [./conf:/conf, eye-" +
            number + ":/data]\n";
        compose += "  horn-" + number + ":\n    image: prom/alertmanager:" + alertmanagerTag +
            "\n    command: [--config.file=/conf/alertmanager.yml, --storage.path=/data, --cluster.peer=horn-1:9094, "
            "--cluster.peer=horn-2:9094]\n    volumes: [./conf:/conf, horn-" +
            number + ":/data]\n";
    }
    compose += "volumes: {eye-1: {}, eye-2: {}, horn-1: {}, horn-2: {}}\n";
    return {{"compose.yaml", compose}, {"conf/prometheus.yml", prometheusYml}, {"conf/rules.yml", rulesYml},
        {"conf/alertmanager.yml", alertmanagerYml}};
}

/// Returns `texts` with every `before` in `file` replaced by `after`. Aborts if there is no match.
inline ComposeFileTexts withReplacement(
    ComposeFileTexts texts, const std::string& file, const std::string& before, const std::string& after)
{
    std::string& text = texts.at(file);
    if (!text.contains(before))
        qFatal("%s has no %s", file.c_str(), before.c_str());
    for (auto at = text.find(before); at != std::string::npos; at = text.find(before, at + after.size()))
        text.replace(at, before.size(), after);
    return texts;
}

/// Lints `input` and returns one line per finding, such as "conf/rules.yml:8: error: … [file-refused]". Then adds one
/// line per gap, prefixed with "gap: ". A gap is something that could not be determined about the deployment.
inline std::string formatLintReport(const deploy::DeploymentInput& input)
{
    std::string out;
    for (const auto& finding : lint::checkDeployment(input))
        out += finding.location.file + ":" + std::to_string(finding.location.line) + ": " +
            std::string(lint::severityName(finding.severity)) + ": " + finding.message + " [" + finding.rule + "]\n";
    for (const auto& gap : lint::coverageOf(input).gaps)
        out += "gap: " + deploy::formatGapLine(gap.listed) + " " + lint::describeIncompleteRules(gap.rules) + "\n";
    return out;
}

} // namespace halab::test::composed
