#pragma once

// Drill test fixtures: a correctly configured HA pair on two machines, and helpers to introduce flaws and failures.

#include "base/human_duration.h"
#include "base/text.h"
#include "drill/drill.h"
#include "drill/texts.h"
#include "zoned_pair.h"

namespace halab::test::drilled {

inline std::map<std::string, std::string> validPairFiles()
{
    const std::string prometheus = R"(global:
  scrape_interval: 20s
  evaluation_interval: 20s
  external_labels: {replica: REPLICA}
alerting:
  alert_relabel_configs: [{action: labeldrop, regex: replica}]
  alertmanagers: [{timeout: 10s, static_configs: [{targets: ['am-1:9093', 'am-2:9093']}]}]
rule_files: [rules.yml]
scrape_configs:
  - {job_name: db, static_configs: [{targets: ['db:8080']}], metric_relabel_configs: []}
  - job_name: servers
    scrape_interval: 1m
    static_configs: [{targets: ['prom-1:9090', 'prom-2:9090', 'am-1:9093', 'am-2:9093']}]
)";
    const std::string rules = R"(groups:
  - name: all
    rules:
      - {alert: DiskFull, expr: 'db_disk_free{job="db"} < 0.1', for: 40s, labels: {severity: page}}
      - {alert: ServerDown, expr: 'up{job="servers"} == 0', for: 40s, labels: {severity: urgent}}
      - {alert: Watchdog, expr: vector(1)}
)";
    const std::string alertmanager = R"(route:
  receiver: pager
  group_by: [alertname]
  group_wait: 10s
  group_interval: 5m
  routes:
    - {matchers: [alertname=Watchdog], receiver: beat, group_interval: 1m, repeat_interval: 30s}
receivers:
  - {name: pager, webhook_configs: [{url: 'http://pager:8080/'}]}
  - {name: beat, webhook_configs: [{url: 'http://beat:8080/', send_resolved: false}]}
  - {name: nobody}
)";
    std::map<std::string, std::string> out{{"lab.yaml", R"(halab: 2
id: drilled
title: A drilled pair
topology:
  defaults:
    prometheus: {args: {config.file: /etc/prometheus.yml, storage.tsdb.path: /data, like: "3.5"}}
    alertmanager:
      args: {config.file: /etc/am.yml, storage.path: /data, like: "0.33", cluster.peer: ["am-1:9094", "am-2:9094"]}
  nodes:
    am-1: {kind: alertmanager, machine: a, files: {/etc/am.yml: am-1.yml}}
    am-2: {kind: alertmanager, machine: b, files: {/etc/am.yml: am-2.yml}}
    prom-1: {kind: prometheus, machine: a, files: {/etc/prometheus.yml: prom-1.yml, /etc/rules.yml: rules-1.yml}}
    prom-2: {kind: prometheus, machine: b, files: {/etc/prometheus.yml: prom-2.yml, /etc/rules.yml: rules-2.yml}}
    db: {kind: target}
    pager: {kind: receiver}
    beat: {kind: receiver}
)"}};
    for (const std::string number : {"1", "2"}) {
        replaceAll(out["prom-" + number + ".yml"] = prometheus, "REPLICA", "r" + number);
        out["rules-" + number + ".yml"] = rules;
        out["am-" + number + ".yml"] = alertmanager;
    }
    return out;
}

/// Returns a test cluster of two Prometheus servers and two Alertmanagers. Starts from the correct configuration in
/// validPairFiles() and applies `changes`. Each line of `changes` has the form "PREFIX | OLD | NEW", and replaces OLD
/// with NEW in every file whose name starts with PREFIX. A backslash followed by n stands for a line break. Aborts if a
/// line changes no file or the result does not load.
inline halab::drill::DrillCluster pairWithChanges(const QString& changes = {})
{
    auto files = validPairFiles();
    for (const QString& line : changes.split(u'\n', Qt::SkipEmptyParts)) {
        const QStringList parts =
            QString(line).replace(QStringLiteral("\\n"), QStringLiteral("\n")).split(QStringLiteral(" | "));
        const auto before = files;
        for (auto& [name, text] : files)
            if (name.starts_with(parts[0].toStdString()))
                replaceAll(text, parts[1].toStdString(), parts.value(2).toStdString());
        if (files == before)
            qFatal("This changes nothing: %s", qPrintable(line));
    }
    const auto exercise = pair::loadFromFiles(files);
    if (!exercise)
        qFatal("%s", exercise.error().toString().c_str());
    return {.nodes = exercise->nodes, .site = exercise->site};
}

/// Parses failures such as "kill prom-1 + slow-receiver pager 20". A number is a duration in seconds.
inline std::vector<halab::drill::DrillFailure> parseFailures(const QString& text)
{
    std::vector<halab::drill::DrillFailure> out;
    for (const QString& entry : text.split(u'+', Qt::SkipEmptyParts)) {
        const QStringList words = entry.split(u' ', Qt::SkipEmptyParts);
        out.push_back({.kind = halab::drill::parseFailureKind(words[0].toStdString()).value(), .names = {}});
        for (const QString& word : words.mid(1)) {
            if (word.front().isDigit())
                out.back().delay = std::chrono::seconds{word.toInt()};
            else
                out.back().names.push_back(word.toStdString());
        }
    }
    return out;
}

/// Formats the report's summary, rows, findings and caveats as text, for comparisons and failure messages.
inline QString formatDrillReport(const halab::drill::DrillReport& report)
{
    std::string out = report.headline + "\n" + report.summary + "\n";
    for (const auto& row : report.rows) {
        for (const auto& cell : row.cells)
            out += std::string(1, "?-.~!"[static_cast<int>(cell.verdict)]) + cell.text + "\t";
        out += row.title + "\n";
    }
    for (const auto& finding : report.findings) {
        out += finding.id + " " + finding.headline + " (" + std::to_string(finding.rows.size()) + " rows, at " +
            std::to_string(finding.run.failureStart.count()) + ")\n";
        for (const auto& line : finding.story)
            out += "    " + formatHumanDuration(std::chrono::round<std::chrono::seconds>(line.at)) + ": " + line.text +
                "\n";
    }
    return QString::fromStdString(out + joined(report.assumptions, "\n") + "\n\n" + joined(report.notTested, "\n"));
}

} // namespace halab::test::drilled
