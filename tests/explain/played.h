#pragma once

// A test fixture that runs a lab in the simulated world, injects faults, and diagnoses the resulting trace.

#include "base/text.h"
#include "explain/report.h"
#include "explain/trace.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QFile>
#include <QTemporaryDir>

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace halab::test {

inline constexpr char pairLab[] = R"(halab: 1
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

inline constexpr char pairPrometheus[] = R"(global: {scrape_interval: 1s, evaluation_interval: 1s}
alerting: {alertmanagers: [{static_configs: [{targets: ["am-1:9093", "am-2:9093"]}]}]}
rule_files: [rules.yml]
scrape_configs: [{job_name: app, static_configs: [{targets: ["app:8080"]}]}]
)";

inline constexpr char pairRules[] = "groups: [{name: apps, rules: [{alert: AppDown, expr: up == 0}]}]\n";

/// The settings that a test can vary in the configuration of the two Alertmanagers.
struct Routing {
    std::string groupBy = "alertname", interval = "6s", repeat = "1h";
    std::string routes = {};
    int webhooks = 1;
};

inline std::string pairAlertmanager(const Routing& routing = {})
{
    const std::vector<std::string> webhooks(static_cast<std::size_t>(routing.webhooks), "{url: 'http://pager:8080/'}");
    return "route: {receiver: team, group_by: [" + routing.groupBy +
        "], group_wait: 2s, group_interval: " + routing.interval + ", repeat_interval: " + routing.repeat +
        ", routes: [" + routing.routes + "]}\nreceivers: [{name: team, webhook_configs: [" + joined(webhooks) + "]}]\n";
}

/// A simulated lab session that records its trace events.
class Played {
public:
    /// Starts the built-in lab: two Prometheus servers scrape an app, and two Alertmanagers (peer timeout 3 s,
    /// group_interval 6 s) notify a pager.
    explicit Played(std::uint64_t seed = 1)
    {
        put("lab.yaml", pairLab);
        put("am.yml", pairAlertmanager());
        put("prometheus.yml", pairPrometheus);
        put("rules.yml", pairRules);
        open(m_folder.path().toStdString(), seed);
    }
    /// Starts the course lab with this folder name.
    Played(const std::string& lab, std::uint64_t seed)
    {
        open(qgetenv("HALAB_SOURCE_DIR").toStdString() + "/labs/" + lab, seed);
    }
    Played(const Played&) = delete;
    Played& operator=(const Played&) = delete;

    /// Performs `command` as the student. Returns false if the lab rejects it.
    bool tryTo(const halab::lab::LabCommand& command)
    {
        return m_session->perform(command, halab::lab::Actor::Student).has_value();
    }
    /// Performs `command` as the student, and aborts the test if the lab rejects it.
    Played& act(const halab::lab::LabCommand& command)
    {
        if (!tryTo(command))
            qFatal("cannot %s %s", command.fault.c_str(), command.node.c_str());
        return *this;
    }
    Played& act(const std::string& fault, const std::string& node, const std::string& other = {})
    {
        return act({.fault = fault, .node = node, .other = other});
    }
    Played& pass(Duration span)
    {
        m_session->world().runUntil([] { return false; }, span);
        return *this;
    }

    /// Runs until the next event of `kind` at `node`. Aborts the test after five simulated minutes.
    Played& await(const std::string& kind, const std::string& node)
    {
        auto next = events.size();
        const auto hasCome = [&] {
            while (next < events.size() && (events[next].kind != kind || events[next].node != node))
                ++next;
            return next < events.size();
        };
        if (!m_session->world().runUntil(hasCome, std::chrono::minutes{5}))
            qFatal("no %s at %s", kind.c_str(), node.c_str());
        return *this;
    }
    /// Replaces and reloads the configuration of the given Alertmanagers.
    Played& configure(const Routing& routing, const std::vector<std::string>& nodes = {"am-1", "am-2"})
    {
        for (const auto& node : nodes) {
            act({.fault = "config.set",
                .node = node,
                .other = {},
                .file = "/am.yml",
                .text = pairAlertmanager(routing)});
            tryTo({.fault = "reload", .node = node, .other = {}});
        }
        return *this;
    }
    /// Sets a command-line flag of the pager and restarts it.
    Played& setPager(const std::string& flag, const std::string& value)
    {
        act({.fault = "args.set", .node = "pager", .other = {}, .flags = {{flag, {value}}}});
        tryTo({.fault = "restart", .node = "pager", .other = {}});
        return *this;
    }

    explain::Account account() const { return explain::explain(explain::readTrace(events)); }

    /// The trace so far, without log and gossip events.
    std::vector<Event> events;

private:
    /// Opens the lab and runs it until it is ready.
    void open(const std::string& folder, std::uint64_t seed)
    {
        auto session = halab::lab::Session::open({.labFolder = folder,
            .runtime = "simulated",
            .timing = "classroom",
            .seed = seed,
            .headless = true,
            .listener = [this](const Event& event) {
                if (event.kind != "log" && !event.kind.starts_with("gossip."))
                    events.push_back(event);
            }});
        if (!session)
            qFatal("%s", session.error().toString().c_str());
        m_session = std::move(*session);
        if (!m_session->world().runUntil([this] { return m_session->runner().isReady(); }, std::chrono::minutes{2}))
            qFatal("%s does not begin", folder.c_str());
    }

    void put(const QString& name, const std::string& text) const
    {
        QFile file(m_folder.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(QByteArray::fromStdString(text)) < 0)
            qFatal("cannot write %s", qPrintable(name));
    }

    QTemporaryDir m_folder;
    std::unique_ptr<halab::lab::Session> m_session;
};

/// Formats one explanation with its timeline, for a test's failure message.
inline std::string pageOf(const explain::Account& account, const explain::Story& story, std::size_t explanation)
{
    return joined(explain::writeText(account, account.closeUp(story, explanation)), "\n");
}

} // namespace halab::test
