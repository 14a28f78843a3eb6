// Tests the linter on a running cluster. A healthy cluster must get no findings from live rules. Each injected fault
// must add findings of exactly the expected rule, with a server URL as their location.

#include "base/text.h"
#include "lint/accepted.h"
#include "lint/rule.h"
#include "observe/check.h"
#include "running_cluster.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using halab::test::alertmanagerResponses;
using halab::test::peerJson;
using halab::test::prometheusResponses;
using halab::test::ResponsesByPath;
using halab::test::RunningCluster;

namespace {

using ResponsesByServer = std::map<std::string, ResponsesByPath>;

/// Returns the responses of two healthy Prometheus servers and two healthy Alertmanagers.
ResponsesByServer healthyCluster()
{
    const auto peers = peerJson("one", "10.0.0.1:9094") + "," + peerJson("two", "10.0.0.2:9094");
    ResponsesByServer out{{"prometheus-1", prometheusResponses()}, {"prometheus-2", prometheusResponses()},
        {"alertmanager-1", alertmanagerResponses("one", peers)},
        {"alertmanager-2", alertmanagerResponses("two", peers)}};
    for (auto& [name, pages] : out) {
        replaceAll(pages["/metrics"], "errors_total{alertmanager=\"http://alertmanager-1:9093/api/v2/alerts\"} 3",
            "errors_total{alertmanager=\"http://alertmanager-1:9093/api/v2/alerts\"} 0");
        replaceAll(pages["/metrics"], "reason=\"other\"} 2", "reason=\"other\"} 0");
        replaceAll(pages["/metrics"], "reload_successful 0", "reload_successful 1");
        if (name.starts_with("alertmanager"))
            pages["/metrics"] += "alertmanager_config_hash 7\n";
    }
    return out;
}

observe::ClusterObservation observeCluster(
    const ResponsesByServer& servers, const std::vector<std::string>& extraAddresses = {})
{
    RunningCluster cluster;
    std::vector<std::string> addresses;
    for (const auto& [name, pages] : servers) {
        const std::uint16_t port = name.starts_with("prometheus") ? 9090 : 9093;
        cluster.serve(name, port, pages);
        addresses.push_back("http://" + name + ":" + std::to_string(port));
    }
    addresses.append_range(extraAddresses);
    return cluster.observe(addresses);
}

std::vector<lint::CheckFinding> checkCluster(
    const ResponsesByServer& servers, const std::vector<std::string>& extraAddresses = {})
{
    const auto observation = observeCluster(servers, extraAddresses);
    return observe::checkRunningCluster(observation, observe::toDeploymentInput(observation));
}

} // namespace

class RunningCheckTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { observe::registerLiveRules(); }

    /// Each row replaces `before` with `after` in one response of one server.
    void reportsEachFault_data()
    {
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("rule");
        const auto row = [](const char* server, const char* page, const char* before, const char* after,
                             const char* rule) {
            QTest::newRow((std::string(rule) + " " + after).c_str())
                << QString(server) << QString(page) << QString(before) << QString(after) << QString(rule);
        };
        row("alertmanager-1", "/api/v2/status", R"({"name":"two")", R"({"name":"three")", "cluster-not-connected");
        row("alertmanager-1", "/api/v2/status", "ready", "disabled", "cluster-not-connected");
        row("alertmanager-2", "/api/v2/status", "0.28.1", "0.33.1", "releases-differ");
        row("alertmanager-2", "/api/v2/status", "receiver: team", "receiver: other", "alertmanager-configs-differ");
        row("alertmanager-2", "/metrics", "config_hash 7", "config_hash 8", "alertmanager-configs-differ");
        row("alertmanager-2", "/api/v2/silences", "active", "expired", "silences-differ");
        row("alertmanager-2", "/api/v2/alerts", "f1", "f2", "alert-on-one-alertmanager");
        row("alertmanager-2", "/metrics", "reason=\"other\"} 0", "reason=\"other\"} 2", "notifications-fail");
        row("alertmanager-2", "/metrics", "reload_successful 1", "reload_successful 0", "reload-failed");
        row("prometheus-1", "/metrics", "errors_total{alertmanager=\"http://alertmanager-1:9093/api/v2/alerts\"} 0",
            "errors_total{alertmanager=\"http://alertmanager-1:9093/api/v2/alerts\"} 9", "alertmanager-not-reached");
        row("prometheus-1", "/metrics", "dropped_total 2", "dropped_total 20", "alerts-dropped");
        row("prometheus-2", "/api/v1/alertmanagers", R"(,{"url":"http://alertmanager-2:9093/api/v2/alerts"})", "",
            "alertmanager-not-told");
        row("prometheus-2", "/api/v1/rules", R"j("query":"sum(up)")j", R"j("query":"sum(up)","health":"err")j",
            "rule-fails");
        row("prometheus-2", "/api/v1/status/runtimeinfo", "true", "false", "reload-failed");
    }
    void reportsEachFault()
    {
        QFETCH(const QString, server);
        QFETCH(const QString, page);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, rule);
        auto servers = healthyCluster();
        auto& text = servers.at(server.toStdString()).at(page.toStdString());
        QVERIFY(text.contains(before.toStdString()));
        const auto baselineFindings = checkCluster(servers);
        replaceAll(text, before.toStdString(), after.toStdString());
        QStringList found;
        for (const auto& finding : checkCluster(servers)) {
            const auto hasSameMessage = [&](const auto& other) { return other.message == finding.message; };
            if (std::ranges::none_of(baselineFindings, hasSameMessage))
                found << QString::fromStdString(finding.rule);
            QVERIFY(finding.location.file.starts_with("http://") && finding.location.line == 0 && !finding.fix.empty());
        }
        found.removeDuplicates();
        QCOMPARE(found, QStringList{rule});
    }

    /// A healthy cluster must get no finding from a live rule. Findings from static rules are tolerated, because these
    /// minimal configurations trigger some.
    static void saysWhenItIsTooEarly()
    {
        for (const std::string startsAt : {"2025-12-31T00:00:00Z", "2026-01-01T00:00:00Z"}) {
            auto servers = healthyCluster();
            servers["alertmanager-2"]["/api/v2/alerts"] = "[]";
            replaceAll(servers["alertmanager-1"]["/api/v2/alerts"], "2025-12-31T00:00:00Z", startsAt);
            const auto gaps = observe::toDeploymentInput(observeCluster(servers)).deployment.gaps;
            QCOMPARE(joined(gaps, "", &deploy::Gap::text).contains("too early"), startsAt.starts_with("2026"));
        }
    }

    void healthyClusterHasNoLiveFinding()
    {
        for (const auto& finding : checkCluster(healthyCluster())) {
            const auto* rule = lint::findRule(finding.rule);
            QVERIFY2(rule != nullptr && rule->check != nullptr, finding.message.c_str());
        }
    }

    void reportsUnreachableServer()
    {
        const auto found = checkCluster(healthyCluster(), {"http://me:hunter2@nobody:9090"});
        QCOMPARE(found.front().rule, std::string("cannot-be-asked"));
        QCOMPARE(found.front().location.file, std::string("http://nobody:9090"));
        QVERIFY(!found.front().message.contains("hunter2"));
    }

    /// An `accept` entry in .halab.yaml may name a live rule. Live rules do not run when only files are checked, so the
    /// entry must not be reported as stale then.
    void liveRulesCanBeAccepted()
    {
        const auto entries = lint::parseAcceptEntries(
            "accept: [{rule: releases-differ, reason: the upgrade ends on Friday}]", ".halab.yaml");
        QVERIFY(entries.has_value());
        const deploy::DeploymentInput files;
        const auto judged = lint::applyAcceptEntries(*entries, {},
            {.input = files,
                .relativePathOf = [](const std::string& name) { return name; },
                .coversWholeFolder = true});
        QVERIFY(judged.staleEntries.empty());
    }
};

HALAB_TEST(RunningCheckTest, "check")

#include "check_test.moc"
