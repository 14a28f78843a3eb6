// Tests that `halab check` reports common production problems on a running pair, and does not report harmless states
// that resemble them.

#include "editable_pair.h"
#include "lint/coverage.h"
#include "lint/rule.h"
#include "observe/rules/live_rule.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using halab::test::EditablePair;

using PairChange = std::function<void(EditablePair&)>;
Q_DECLARE_METATYPE(PairChange)

class OnCallTest : public QObject {
    Q_OBJECT

    /// Adds a data row that applies `change` to a healthy pair. The row expects exactly one finding of `rule`, with the
    /// severity `level` and a text that contains `message`. If `level` is empty, the row expects no finding of `rule`.
    static void addCase(
        const char* rule, const char* name, const char* level, const char* message, const PairChange& change)
    {
        QTest::addRow("%s: %s", rule, name) << rule << level << message << change;
    }

    static void addSilenceCases()
    {
        const auto silence = [](const char* matchers, const char* level, const char* message) {
            addCase(
                "everything-muted", matchers, level, message, [=](EditablePair& pair) { pair.setSilence(matchers); });
        };
        silence("severity=~.+", "error", "mutes the alerts of all rules until 2026-02-01T00:00:00Z");
        silence("alertname!=Watchdog", "error", "all rules");
        silence("instance=~.+", "error", "all rules");
        silence("anything=~.*", "error", "all rules");
        silence("replica=a", "error", "all rules");
        silence("severity=critical", "error", "all alerts with severity=\"critical\"");
        silence("team=ops", "error", "severity=\"critical\"");
        for (const char* narrow : {"instance=db:9100", "severity=critical,instance=db:9100", "severity=warning",
                 "severity!=critical", "alertname=DiskFull", "alertname=Watchdog", "pod=~.+", "namespace!=prod"})
            silence(narrow, "", "");
        addCase("everything-muted", "for two hours", "warning", "all rules",
            [](EditablePair& pair) { pair.setSilence("severity=~.+", "2026-01-01T02:00:00Z"); });
        addCase("everything-muted", "no rules are known", "error", "severity=\"critical\"", [](EditablePair& pair) {
            pair.setSilence("severity=~.+");
            std::erase_if(pair.servers, [](const auto& server) { return server.first.starts_with("prometheus"); });
        });
    }

    static void addInhibitionCases()
    {
        const auto inhibition = [](const char* rule, const char* level, const char* message) {
            addCase("everything-muted", rule, level, message, [=](EditablePair& pair) {
                pair.appendAlertmanagerConfig(std::string("inhibit_rules: [{") + rule + "}]\n");
            });
        };
        inhibition("source_matchers: [alertname=Watchdog], target_matchers: [severity=critical]", "error",
            "The alert Watchdog fires, and inhibits all alerts with severity=\"critical\"");
        inhibition("source_match: {alertname: Watchdog}, target_match_re: {severity: .+}", "error", "all rules");
        inhibition(
            "source_match: {alertname: Watchdog}, target_match: {severity: critical}, equal: [instance]", "", "");
        inhibition("source_match: {alertname: SiteDown}, target_match: {severity: critical}", "", "");
        inhibition("source_match: {alertname: Watchdog}, target_match: {severity: warning}", "", "");
    }

    static void addReceiverCases()
    {
        const char* rule = "receiver-fails";
        const auto disableSendResolved = [](EditablePair& pair) {
            pair.appendAlertmanagerConfig("  slack_configs:\n  - send_resolved: false\n");
        };
        addCase(rule, "a page waits", "error", "by slack that it cannot deliver. 6 of 8 attempts",
            [](EditablePair& pair) { pair.setNotificationCounters(3, 8, 6); });
        addCase(
            rule, "it has arrived since", "", "", [](EditablePair& pair) { pair.setNotificationCounters(3, 9, 6); });
        addCase(rule, "one is on its way", "", "", [](EditablePair& pair) { pair.setNotificationCounters(3, 2, 0); });
        addCase(rule, "after many that arrived", "warning", "may have",
            [](EditablePair& pair) { pair.setNotificationCounters(5001, 5006, 6); });
        addCase(rule, "ends are kept back", "", "", [=](EditablePair& pair) {
            disableSendResolved(pair);
            pair.setNotificationCounters(9000, 5006, 6);
        });
        addCase(rule, "none has ever arrived", "error", "6 of 6", [=](EditablePair& pair) {
            disableSendResolved(pair);
            pair.setNotificationCounters(1, 6, 6);
        });
        addCase(rule, "a Prometheus has recorded it", "warning", "About 6 attempts of am:9093", [](EditablePair& pair) {
            pair.servers["prometheus-2"][observe::recentFailuresPath] =
                "{\"data\":{\"result\":[{\"metric\":{\"instance\":\"am:9093\",\"integration\":\"slack\"},"
                "\"value\":[0,\"6.2\"]}]}}";
        });
    }

    static void addClusterCases()
    {
        const auto gossip = [](const char* name, const char* level, EditablePair::GossipMetrics metrics) {
            addCase("gossip-half-open", name, level, "no answer to a ping over UDP",
                [=](auto& pair) { pair.setGossipMetrics(metrics); });
        };
        gossip("never any", "error", {.sent = 6});
        gossip("no more since today", "warning", {.sent = 60, .received = 60, .pings = 80000, .laterPings = 80000});
        gossip("pings go on", "", {.sent = 6, .pings = 80000, .laterPings = 80001});
        gossip("pings are rare", "", {.sent = 6, .received = 6, .pings = 100, .laterPings = 100});
        gossip("an update is on its way", "", {.sent = 1, .receivedMeanwhile = 3});
        gossip("the peer has died", "", {.sent = 6, .pings = 80000, .laterPings = 80000, .laterHealth = 3});
        const auto isolateFirstMember = [](EditablePair& pair, const std::string& failedPeers) {
            pair.replaceInResponse(
                "alertmanager-1", "/api/v2/status", "," + test::peerJson("two", "10.0.0.2:9094"), "");
            pair.servers["alertmanager-1"]["/metrics"] =
                "alertmanager_cluster_members 1\nalertmanager_cluster_failed_peers " + failedPeers + "\n";
        };
        addCase("cluster-not-connected", "joins fail", "error", "peers that it cannot join",
            [=](EditablePair& pair) { isolateFirstMember(pair, "1"); });
        addCase("cluster-not-connected", "no peer is given", "error", "list of peers",
            [=](EditablePair& pair) { isolateFirstMember(pair, "0"); });
        addCase("cluster-not-connected", "only one is named", "warning", "is alone in its cluster",
            [=](EditablePair& pair) {
                isolateFirstMember(pair, "1");
                pair.servers.erase("alertmanager-2");
            });
        addCase("single", "its peer does not answer", "", "", [=](EditablePair& pair) {
            isolateFirstMember(pair, "0");
            std::erase_if(pair.servers, [](const auto& server) { return server.first.starts_with("prometheus"); });
            pair.cluster.statusOverrides["alertmanager-2"] = 502;
        });
        const auto saves = [](const char* failed, const char* level) {
            addCase("cannot-save", failed, level, "of 4 attempts", [=](EditablePair& pair) {
                pair.servers["alertmanager-2"]["/metrics"] = "alertmanager_nflog_maintenance_total 4\n"
                                                             "alertmanager_nflog_maintenance_errors_total " +
                    std::string(failed) + "\n";
            });
        };
        saves("4", "error");
        saves("1", "warning");
        saves("0", "");
    }

    static void addAlertDeliveryCases()
    {
        const auto dropped = [](const char* name, const char* level, const char* message,
                                 const std::vector<int>& counts) {
            addCase("alerts-dropped", name, level, message, [=](EditablePair& pair) { pair.setDroppedAlerts(counts); });
        };
        dropped("for the first", "", "", {400, 0});
        dropped("for the second", "", "", {0, 1000});
        dropped("for the only one", "error", "dropped alerts 400 times", {400});
        dropped("surely for both", "error", "dropped alerts 300 times", {400, 900});
        dropped("perhaps for both", "warning", "at least 100 alerts for each", {100, 200});
        const auto droppedAtStartup = [](const std::string& resendDelay, const char* level) {
            addCase("alerts-dropped", resendDelay.c_str(), level, "dropped alerts 12 times", [=](EditablePair& pair) {
                pair.replaceInResponse("prometheus-1", "/api/v1/status/flags", "\"query.timeout\":\"2m\"",
                    "\"rules.alert.resend-delay\":\"" + resendDelay + "\"");
                pair.servers["prometheus-1"]["/api/v1/rules"] =
                    "{\"data\":{\"groups\":[{\"rules\":[{\"type\":\"alerting\",\"name\":\"Watchdog\",\"alerts\":[{}]}]}"
                    "]}}";
                pair.servers["prometheus-1"]["/metrics"] = "prometheus_notifications_dropped_total 12\n";
            });
        };
        droppedAtStartup("1m", "error");
        droppedAtStartup("1s", "");
        addCase("alertmanager-not-reached", "of all attempts", "error", "100 of 1000 attempts", [](EditablePair& pair) {
            pair.setDroppedAlerts({0, 100});
        });
        addCase("alertmanager-not-told", "it has just started", "", "", [](EditablePair& pair) {
            pair.replaceInResponse(
                "prometheus-1", "/api/v1/status/runtimeinfo", "2025-12-31T00:00:00Z", "2025-12-31T23:59:58Z");
            pair.servers["prometheus-1"]["/api/v1/alertmanagers"] = "{\"data\":{\"activeAlertmanagers\":[]}}";
        });
        addCase("alerts-dropped", "nobody is discovered", "error", "finds no Alertmanager", [](EditablePair& pair) {
            pair.replaceInResponse("prometheus", "/api/v1/status/config", "  - static_configs:", "  - dns_sd_configs:");
            pair.servers["prometheus-1"]["/api/v1/alertmanagers"] = "{\"data\":{\"activeAlertmanagers\":[]}}";
        });
    }

    static void addReplicaCases()
    {
        using Health = std::map<std::string, std::string>;
        const auto targets = [](const char* name, const char* level, const char* message, const Health& second) {
            addCase("targets-differ", name, level, message,
                [=](EditablePair& pair) { pair.setTargets("prometheus-2", second); });
        };
        targets("none", "error", "prometheus-2 finds no target of the job node, while prometheus-1 finds 2", {});
        targets("fewer", "warning", "finds the target web:9100", {{"db:9100", "up"}});
        targets("not reached", "warning", "cannot: no route", {{"db:9100", "up"}, {"web:9100", "down"}});
        targets("not scraped yet", "", "", {{"db:9100", "up"}, {"web:9100", "unknown"}});
        addCase("targets-differ", "localhost is a different target on each server", "", "", [](EditablePair& pair) {
            pair.setTargets("prometheus-1", {{"localhost:9100", "up"}});
            pair.setTargets("prometheus-2", {{"localhost:9100", "down"}});
        });
        addCase("targets-differ", "not read", "", "",
            [](EditablePair& pair) { pair.cluster.statusOverrides["prometheus-2/api/v1/targets?state=active"] = 429; });
        const auto otherReplica = [](EditablePair& pair) {
            pair.replaceInResponse("prometheus-2", "/api/v1/status/config", "replica: a", "replica: b");
        };
        addCase("replica-label-in-alerts", "behind a proxy", "error", "label replica", [=](EditablePair& pair) {
            otherReplica(pair);
            pair.isBehindProxy = true;
        });
        addCase("targets-differ", "each has a file of its own", "error", "finds no target", [=](EditablePair& pair) {
            otherReplica(pair);
            pair.replaceInResponse("prometheus-2", "/api/v1/status/config", "t.yml", "other.yml");
            pair.setTargets("prometheus-2", {});
        });
        const auto inFolders = [=](const char* name, const char* level, const std::string& second) {
            addCase("prometheus-servers-differ", name, level, "scrape job node", [=](EditablePair& pair) {
                const char* page = "/api/v1/status/config";
                otherReplica(pair);
                pair.replaceInResponse("prometheus-2", "/api/v1/status/flags", "conf/", "/opt/");
                pair.replaceInResponse(
                    "prometheus-1", page, "[t.yml]", "[conf/a.yml]\\n  bearer_token_file: conf/token");
                pair.replaceInResponse("prometheus-2", page, "[t.yml]", "[/opt/b.yml]\\n  " + second);
            });
        };
        inFolders("only their paths differ", "", "bearer_token_file: /opt/token");
        inFolders("their settings differ", "error", "scheme: https");
        const auto relabelled = [=](const char* name, const char* level, const std::string& replacement) {
            addCase("replica-label-in-alerts", name, level, "", [=](EditablePair& pair) {
                otherReplica(pair);
                pair.replaceInResponse("prometheus", "/api/v1/status/config", "alerting:",
                    "alerting:\\n  alert_relabel_configs:\\n  - source_labels: [replica]\\n    separator: ;\\n"
                    "    target_label: replica\\n" +
                        replacement + "    action: replace");
            });
        };
        relabelled("an empty replacement is not shown", "", "");
        relabelled("the default is shown", "error", "    replacement: $1\\n");
        const auto startTogether = [](EditablePair& pair) {
            pair.replaceInResponse("prometheus", "/api/v1/status/runtimeinfo", "00:00:00Z", "00:00:00.123456789Z");
        };
        addCase("server-named-twice", "a Prometheus", "warning", "counts once", startTogether);
        addCase("server-named-twice", "two that differ", "", "", [=](EditablePair& pair) {
            startTogether(pair);
            otherReplica(pair);
        });
        addCase("server-named-twice", "an Alertmanager", "warning", "alertmanager-3",
            [](EditablePair& pair) { pair.servers["alertmanager-3"] = pair.servers["alertmanager-1"]; });
    }

    /// Returns one line for each piece of information that the check could not obtain. Each line ends with the affected
    /// lint rules in brackets.
    static std::string formatCoverageGaps(const observe::ClusterObservation& observation)
    {
        std::string out;
        for (const auto& gap :
            lint::coverageOf(observe::toDeploymentInput(observation, observe::discoverServers(observation))).gaps)
            out += deploy::formatGapLine(gap.listed) + " [" + joined(gap.rules) + "]\n";
        return out;
    }

private Q_SLOTS:
    static void initTestCase() { observe::registerLiveRules(); }

    static void reportsOnlyRealProblems_data()
    {
        QTest::addColumn<QString>("rule");
        QTest::addColumn<QString>("level");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<PairChange>("change");
        for (const auto add : {addSilenceCases, addInhibitionCases, addReceiverCases, addClusterCases,
                 addAlertDeliveryCases, addReplicaCases})
            add();
    }
    static void reportsOnlyRealProblems()
    {
        QFETCH(const QString, rule);
        QFETCH(const QString, level);
        QFETCH(const QString, expectedText);
        QFETCH(const PairChange, change);
        EditablePair pair;
        change(pair);
        QVERIFY(pair.allEditsApplied);
        const auto findings = QString::fromStdString(joined(pair.findings(), "\n"));
        const auto found = findings.split('\n').filter(" " + rule + ": ");
        QVERIFY2(found.size() == (level.isEmpty() ? 0 : 1), qPrintable(findings));
        QVERIFY2(
            found.isEmpty() || (found[0].startsWith(level) && found[0].contains(expectedText)), qPrintable(findings));
    }

    static void reportsUnreadableEndpointAsGap_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("rule");
        const auto page = [](const char* name, const char* rule) { QTest::newRow(name) << name << rule; };
        page("prometheus-1/api/v1/status/config", "prometheus-servers-differ");
        page("prometheus-1/api/v1/status/flags", "flag-refused");
        page("prometheus-1/api/v1/status/runtimeinfo", "reload-failed");
        page("prometheus-1/api/v1/alertmanagers", "alertmanager-not-told");
        page("prometheus-1/api/v1/rules", "rule-fails");
        page("prometheus-1/api/v1/targets?state=active", "targets-differ");
        page("prometheus-1/metrics", "alerts-dropped");
        page("alertmanager-1/api/v2/alerts", "heartbeat-lost");
        page("alertmanager-1/api/v2/silences", "everything-muted");
        page("alertmanager-1/metrics", "receiver-fails");
    }
    /// An unreadable endpoint must not cause a new error finding. Instead, the endpoint is listed as a coverage gap,
    /// together with the lint rule that depends on it.
    static void reportsUnreadableEndpointAsGap()
    {
        QFETCH(const QString, page);
        QFETCH(const QString, rule);
        const auto [server, path] =
            std::pair(page.section('/', 0, 0).toStdString(), ("/" + page.section('/', 1)).toStdString());
        const auto baseline = EditablePair().findings();
        for (const bool isRejected : {true, false}) {
            const auto breakEndpoint = [&, server = server, path = path](EditablePair& pair) {
                if (isRejected)
                    pair.cluster.statusOverrides[server + path] = 429;
                pair.servers[server][path] = "<html>Sign in</html>\n";
            };
            EditablePair forFindings, forGaps;
            breakEndpoint(forFindings);
            breakEndpoint(forGaps);
            for (const std::string& finding : forFindings.findings())
                QVERIFY2(!finding.starts_with("error") || std::ranges::contains(baseline, finding), finding.c_str());
            const auto gaps = QString::fromStdString(formatCoverageGaps(forGaps.observe()));
            const auto line = gaps.split('\n').filter(isRejected ? "answers with status 429" : "has an unknown form");
            QVERIFY2(line.size() == 1 && line[0].contains(rule), qPrintable(gaps));
        }
    }

    static void reportsResponseSizeLimit()
    {
        EditablePair pair;
        pair.servers["prometheus-1"]["/api/v1/targets?state=active"] += std::string(std::size_t{1} << 20, ' ');
        const auto gaps = formatCoverageGaps(pair.observe({.responseBytesMax = std::size_t{1} << 20}));
        QVERIFY2(gaps.contains("/api/v1/targets: the answer is larger than 1 MiB"), gaps.c_str());
    }

    static void distinguishesUnresponsiveFromUnqueriedPeer()
    {
        EditablePair pair;
        pair.cluster.statusOverrides["alertmanager-2"] = 504;
        const auto gaps = formatCoverageGaps(pair.observe());
        QVERIFY2(gaps.contains("one that gave no answer: alertmanager-2"), gaps.c_str());
        QVERIFY2(!gaps.contains("was not asked"), gaps.c_str());
    }
};

HALAB_TEST(OnCallTest, "on_call")

#include "on_call_test.moc"
