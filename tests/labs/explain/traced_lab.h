#pragma once

// A test fixture that runs a lab in the simulated world, injects faults, and diagnoses the resulting trace.

#include "base/text.h"
#include "explain/history/trace.h"
#include "explain/report.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QFile>
#include <QTemporaryDir>

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace halab::test {

inline constexpr char pairLabYaml[] = R"(halab: 1
id: pair
title: A pair
runtimes: [simulated]
timings: {classroom: {}}
topology:
  defaults:
    alertmanager:
      files: {/am.yml: am.yml}
      args: {config.file: /am.yml, storage.path: /data, cluster.peer: ["am-1:9094", "am-2:9094"], cluster.peer-timeout: 3s, cluster.gossip-interval: 100ms}
    prometheus:
      files: {/prometheus.yml: prometheus.yml, /rules.yml: rules.yml}
      args: {config.file: /prometheus.yml, storage.tsdb.path: /data, rules.alert.resend-delay: 2s}
  nodes:
    am-1: {kind: alertmanager, args: {cluster.peer-name: am-1}}
    am-2: {kind: alertmanager, args: {cluster.peer-name: am-2}}
    prom-1: {kind: prometheus}
    prom-2: {kind: prometheus, args: {rules.alert.resend-delay: 4s}}
    app: {kind: receiver}
    pager: {kind: receiver}
ready:
  - {id: a, title: the cluster has settled, am.cluster: {at: [am-1, am-2], members: 2, status: ready}, eventually: {within: 1m}}
  - {id: b, title: the app is up, prom.target: {at: [prom-1, prom-2], instance: "app:8080", health: up}, eventually: {within: 1m}}
steps:
  - id: look
    title: Look
    text: Look.
    kind: observe
    solve: [{wait: 1s}]
    checks: [{id: one, points: 100, event: {kind: node.skewed}, eventually: {within: 1h}}]
)";

inline constexpr char pairPrometheusYaml[] = R"(global: {scrape_interval: 1s, evaluation_interval: 1s}
alerting: {alertmanagers: [{static_configs: [{targets: ["am-1:9093", "am-2:9093"]}]}]}
rule_files: [rules.yml]
scrape_configs: [{job_name: app, static_configs: [{targets: ["app:8080"]}]}]
)";

inline constexpr char pairRulesYaml[] = "groups: [{name: apps, rules: [{alert: AppDown, expr: up == 0}]}]\n";

/// The settings that a test can vary in the configuration of the two Alertmanagers.
struct PairRouteSettings {
    std::string groupBy = "alertname", groupInterval = "6s", repeatInterval = "1h";
    std::string childRoutesYaml = {};
    int webhookCount = 1;
};

inline std::string pairAlertmanagerYaml(const PairRouteSettings& routing = {})
{
    const std::vector<std::string> webhooks(
        static_cast<std::size_t>(routing.webhookCount), "{url: 'http://pager:8080/'}");
    return "route: {receiver: team, group_by: [" + routing.groupBy +
        "], group_wait: 2s, group_interval: " + routing.groupInterval + ", repeat_interval: " + routing.repeatInterval +
        ", routes: [" + routing.childRoutesYaml + "]}\nreceivers: [{name: team, webhook_configs: [" + joined(webhooks) +
        "]}]\n";
}

/// A simulated lab session that records its trace events.
class TracedLab {
public:
    /// Starts the lab defined by pairLabYaml. Two Prometheus servers scrape an app, and two Alertmanagers notify a
    /// pager. The peer timeout is 3 s, and group_interval is 6 s.
    explicit TracedLab(std::uint64_t seed = 1)
    {
        writeLabFile("lab.yaml", pairLabYaml);
        writeLabFile("am.yml", pairAlertmanagerYaml());
        writeLabFile("prometheus.yml", pairPrometheusYaml);
        writeLabFile("rules.yml", pairRulesYaml);
        openSession(m_folder.path().toStdString(), seed);
    }
    /// Starts the course lab with this folder name.
    TracedLab(const std::string& lab, std::uint64_t seed)
    {
        openSession(qgetenv("HALAB_SOURCE_DIR").toStdString() + "/labs/" + lab, seed);
    }
    TracedLab(const TracedLab&) = delete;
    TracedLab& operator=(const TracedLab&) = delete;

    /// Performs `command` as the student. Returns false if the lab rejects it.
    bool tryPerform(const halab::lab::LabCommand& command)
    {
        return m_session->perform(command, halab::lab::Actor::Student).has_value();
    }
    /// Performs `command` as the student, and aborts the test if the lab rejects it.
    TracedLab& perform(const halab::lab::LabCommand& command)
    {
        if (!tryPerform(command))
            qFatal("cannot %s %s", command.fault.c_str(), command.node.c_str());
        return *this;
    }
    TracedLab& perform(const std::string& fault, const std::string& node, const std::string& other = {})
    {
        return perform({.fault = fault, .node = node, .otherNode = other});
    }
    TracedLab& runFor(Duration duration)
    {
        m_session->world().runUntil([] { return false; }, duration);
        return *this;
    }

    /// Runs until the next event of `kind` at `node`. Aborts the test after five simulated minutes.
    TracedLab& runUntilEvent(const std::string& kind, const std::string& node)
    {
        auto next = events.size();
        const auto hasOccurred = [&] {
            while (next < events.size() && (events[next].kind != kind || events[next].node != node))
                ++next;
            return next < events.size();
        };
        if (!m_session->world().runUntil(hasOccurred, std::chrono::minutes{5}))
            qFatal("no %s at %s", kind.c_str(), node.c_str());
        return *this;
    }
    /// Replaces the configuration of the Alertmanagers `nodes` and reloads them. Ignores a rejected reload, e.g. of a
    /// stopped node.
    TracedLab& configure(const PairRouteSettings& routing, const std::vector<std::string>& nodes = {"am-1", "am-2"})
    {
        for (const auto& node : nodes) {
            perform({.fault = "config.set",
                .node = node,
                .otherNode = {},
                .file = "/am.yml",
                .text = pairAlertmanagerYaml(routing)});
            tryPerform({.fault = "reload", .node = node, .otherNode = {}});
        }
        return *this;
    }
    /// Sets a command-line flag of the pager and restarts the pager. Ignores a rejected restart.
    TracedLab& setPagerFlag(const std::string& flag, const std::string& value)
    {
        perform({.fault = "args.set", .node = "pager", .otherNode = {}, .flags = {{flag, {value}}}});
        tryPerform({.fault = "restart", .node = "pager", .otherNode = {}});
        return *this;
    }

    /// Solves the exercise's steps until the step with the index `step` is current.
    TracedLab& solveUpTo(int step)
    {
        for (int current = m_session->runner().currentStep(); current < step; ++current) {
            const auto hasAdvanced = [&] { return m_session->runner().currentStep() != current; };
            if (!m_session->solveStep() || !m_session->world().runUntil(hasAdvanced, std::chrono::minutes{15}))
                qFatal("cannot solve step %d", current);
        }
        return *this;
    }

    explain::DiagnosisReport diagnose() const { return explain::explain(explain::readTrace(events)); }

    /// The trace so far, without log events, and without gossip other than notification log entries.
    std::vector<Event> events;

private:
    /// Opens the lab and runs it until it is ready.
    void openSession(const std::string& folder, std::uint64_t seed)
    {
        auto session = halab::lab::Session::open({.labFolder = folder,
            .runtime = "simulated",
            .timing = "classroom",
            .seed = seed,
            .headless = true,
            .listener = [this](const Event& event) {
                if (event.kind != "log" &&
                    (!event.kind.starts_with("gossip.") || event.fieldText("message") == "nflog"))
                    events.push_back(event);
            }});
        if (!session)
            qFatal("%s", session.error().toString().c_str());
        m_session = std::move(*session);
        if (!m_session->world().runUntil([this] { return m_session->runner().isReady(); }, std::chrono::minutes{2}))
            qFatal("%s does not begin", folder.c_str());
    }

    void writeLabFile(const QString& name, const std::string& text) const
    {
        QFile file(m_folder.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(QByteArray::fromStdString(text)) < 0)
            qFatal("cannot write %s", qPrintable(name));
    }

    QTemporaryDir m_folder;
    std::unique_ptr<halab::lab::Session> m_session;
};

/// Formats one explanation with its timeline, for a test's failure message.
inline std::string formatExplanation(
    const explain::DiagnosisReport& report, const explain::NotificationStory& story, std::size_t explanationIndex)
{
    return joined(explain::writeText(report, report.focusOnExplanation(story, explanationIndex)), "\n");
}

} // namespace halab::test
