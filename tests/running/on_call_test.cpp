// Tests that `halab check` reports common production problems on a running pair, and does not report harmless states
// that resemble them.

#include "changed_pair.h"
#include "check/coverage.h"
#include "check/needs.h"
#include "running/rules/live_rule.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using halab::test::ChangedPair;

using PairChange = std::function<void(ChangedPair&)>;
Q_DECLARE_METATYPE(PairChange)

class OnCallTest : public QObject {
    Q_OBJECT

    /// Adds a row that expects one finding of `rule` with the severity `level` and containing `message`, or no finding
    /// if `level` is empty.
    static void row(const char* rule, const char* name, const char* level, const char* says, const PairChange& change)
    {
        QTest::addRow("%s: %s", rule, name) << rule << level << says << change;
    }

    static void addSilences()
    {
        const auto silence = [](const char* matchers, const char* level, const char* says) {
            row("everything-muted", matchers, level, says, [=](ChangedPair& pair) { pair.silence(matchers); });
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
        row("everything-muted", "for two hours", "warning", "all rules",
            [](ChangedPair& pair) { pair.silence("severity=~.+", "2026-01-01T02:00:00Z"); });
        row("everything-muted", "no rules are known", "error", "severity=\"critical\"", [](ChangedPair& pair) {
            pair.silence("severity=~.+");
            std::erase_if(pair.servers, [](const auto& one) { return one.first.starts_with("prometheus"); });
        });
    }

    static void addInhibitions()
    {
        const auto inhibition = [](const char* rule, const char* level, const char* says) {
            row("everything-muted", rule, level, says,
                [=](ChangedPair& pair) { pair.configure(std::string("inhibit_rules: [{") + rule + "}]\n"); });
        };
        inhibition("source_matchers: [alertname=Watchdog], target_matchers: [severity=critical]", "error",
            "The alert Watchdog fires, and inhibits all alerts with severity=\"critical\"");
        inhibition("source_match: {alertname: Watchdog}, target_match_re: {severity: .+}", "error", "all rules");
        inhibition(
            "source_match: {alertname: Watchdog}, target_match: {severity: critical}, equal: [instance]", "", "");
        inhibition("source_match: {alertname: SiteDown}, target_match: {severity: critical}", "", "");
        inhibition("source_match: {alertname: Watchdog}, target_match: {severity: warning}", "", "");
    }

    static void addReceivers()
    {
        const char* rule = "receiver-fails";
        const auto keepBack = [](ChangedPair& pair) { pair.configure("  slack_configs:\n  - send_resolved: false\n"); };
        row(rule, "a page waits", "error", "by slack that it cannot deliver. 6 of 8 attempts",
            [](ChangedPair& pair) { pair.notifications(3, 8, 6); });
        row(rule, "it has arrived since", "", "", [](ChangedPair& pair) { pair.notifications(3, 9, 6); });
        row(rule, "one is on its way", "", "", [](ChangedPair& pair) { pair.notifications(3, 2, 0); });
        row(rule, "after many that arrived", "warning", "may have",
            [](ChangedPair& pair) { pair.notifications(5001, 5006, 6); });
        row(rule, "ends are kept back", "", "", [=](ChangedPair& pair) {
            keepBack(pair);
            pair.notifications(9000, 5006, 6);
        });
        row(rule, "none has ever arrived", "error", "6 of 6", [=](ChangedPair& pair) {
            keepBack(pair);
            pair.notifications(1, 6, 6);
        });
        row(rule, "a Prometheus has recorded it", "warning", "About 6 attempts of am:9093", [](ChangedPair& pair) {
            pair.servers["prometheus-2"][running::recentFailuresPath] =
                "{\"data\":{\"result\":[{\"metric\":{\"instance\":\"am:9093\",\"integration\":\"slack\"},"
                "\"value\":[0,\"6.2\"]}]}}";
        });
    }

    static void addCluster()
    {
        const auto gossip = [](const char* name, const char* level, ChangedPair::Gossip its) {
            row("gossip-half-open", name, level, "no answer to a ping over UDP", [=](auto& pair) { pair.gossip(its); });
        };
        gossip("never any", "error", {.sent = 6});
        gossip("no more since today", "warning", {.sent = 60, .received = 60, .pings = 80000, .laterPings = 80000});
        gossip("pings go on", "", {.sent = 6, .pings = 80000, .laterPings = 80001});
        gossip("pings are rare", "", {.sent = 6, .received = 6, .pings = 100, .laterPings = 100});
        gossip("an update is on its way", "", {.sent = 1, .receivedMeanwhile = 3});
        gossip("the peer has died", "", {.sent = 6, .pings = 80000, .laterPings = 80000, .laterHealth = 3});
        const auto alone = [](ChangedPair& pair, const std::string& failedPeers) {
            pair.change("alertmanager-1", "/api/v2/status", "," + test::peer("two", "10.0.0.2:9094"), "");
            pair.servers["alertmanager-1"]["/metrics"] =
                "alertmanager_cluster_members 1\nalertmanager_cluster_failed_peers " + failedPeers + "\n";
        };
        row("cluster-not-connected", "joins fail", "error", "peers that it cannot join",
            [=](ChangedPair& pair) { alone(pair, "1"); });
        row("cluster-not-connected", "no peer is given", "error", "list of peers",
            [=](ChangedPair& pair) { alone(pair, "0"); });
        row("cluster-not-connected", "only one is named", "warning", "is alone in its cluster", [=](ChangedPair& pair) {
            alone(pair, "1");
            pair.servers.erase("alertmanager-2");
        });
        row("single", "its peer does not answer", "", "", [=](ChangedPair& pair) {
            alone(pair, "0");
            std::erase_if(pair.servers, [](const auto& one) { return one.first.starts_with("prometheus"); });
            pair.cluster.statuses["alertmanager-2"] = 502;
        });
        const auto saves = [](const char* failed, const char* level) {
            row("cannot-save", failed, level, "of 4 attempts", [=](ChangedPair& pair) {
                pair.servers["alertmanager-2"]["/metrics"] = "alertmanager_nflog_maintenance_total 4\n"
                                                             "alertmanager_nflog_maintenance_errors_total " +
                    std::string(failed) + "\n";
            });
        };
        saves("4", "error");
        saves("1", "warning");
        saves("0", "");
    }

    static void addSending()
    {
        const auto dropped = [](const char* name, const char* level, const char* says, const std::vector<int>& counts) {
            row("alerts-dropped", name, level, says, [=](ChangedPair& pair) { pair.dropped(counts); });
        };
        dropped("for the first", "", "", {400, 0});
        dropped("for the second", "", "", {0, 1000});
        dropped("for the only one", "error", "dropped alerts 400 times", {400});
        dropped("surely for both", "error", "dropped alerts 300 times", {400, 900});
        dropped("perhaps for both", "warning", "at least 100 alerts for each", {100, 200});
        const auto atItsStart = [](const std::string& resendDelay, const char* level) {
            row("alerts-dropped", resendDelay.c_str(), level, "dropped alerts 12 times", [=](ChangedPair& pair) {
                pair.change("prometheus-1", "/api/v1/status/flags", "\"query.timeout\":\"2m\"",
                    "\"rules.alert.resend-delay\":\"" + resendDelay + "\"");
                pair.servers["prometheus-1"]["/api/v1/rules"] =
                    "{\"data\":{\"groups\":[{\"rules\":[{\"type\":\"alerting\",\"name\":\"Watchdog\",\"alerts\":[{}]}]}"
                    "]}}";
                pair.servers["prometheus-1"]["/metrics"] = "prometheus_notifications_dropped_total 12\n";
            });
        };
        atItsStart("1m", "error");
        atItsStart("1s", "");
        row("alertmanager-not-reached", "of all attempts", "error", "100 of 1000 attempts", [](ChangedPair& pair) {
            pair.dropped({0, 100});
        });
        row("alertmanager-not-told", "it has just started", "", "", [](ChangedPair& pair) {
            pair.change("prometheus-1", "/api/v1/status/runtimeinfo", "2025-12-31T00:00:00Z", "2025-12-31T23:59:58Z");
            pair.servers["prometheus-1"]["/api/v1/alertmanagers"] = "{\"data\":{\"activeAlertmanagers\":[]}}";
        });
        row("alerts-dropped", "nobody is discovered", "error", "finds no Alertmanager", [](ChangedPair& pair) {
            pair.change("prometheus", "/api/v1/status/config", "  - static_configs:", "  - dns_sd_configs:");
            pair.servers["prometheus-1"]["/api/v1/alertmanagers"] = "{\"data\":{\"activeAlertmanagers\":[]}}";
        });
    }

    static void addPairs()
    {
        using Health = std::map<std::string, std::string>;
        const auto targets = [](const char* name, const char* level, const char* says, const Health& second) {
            row("targets-differ", name, level, says, [=](ChangedPair& pair) { pair.targets("prometheus-2", second); });
        };
        targets("none", "error", "prometheus-2 finds no target of the job node, while prometheus-1 finds 2", {});
        targets("fewer", "warning", "finds the target web:9100", {{"db:9100", "up"}});
        targets("not reached", "warning", "cannot: no route", {{"db:9100", "up"}, {"web:9100", "down"}});
        targets("not scraped yet", "", "", {{"db:9100", "up"}, {"web:9100", "unknown"}});
        row("targets-differ", "localhost is a different target on each server", "", "", [](ChangedPair& pair) {
            pair.targets("prometheus-1", {{"localhost:9100", "up"}});
            pair.targets("prometheus-2", {{"localhost:9100", "down"}});
        });
        row("targets-differ", "not read", "", "",
            [](ChangedPair& pair) { pair.cluster.statuses["prometheus-2/api/v1/targets?state=active"] = 429; });
        const auto otherReplica = [](ChangedPair& pair) {
            pair.change("prometheus-2", "/api/v1/status/config", "replica: a", "replica: b");
        };
        row("replica-label-in-alerts", "behind a proxy", "error", "label replica", [=](ChangedPair& pair) {
            otherReplica(pair);
            pair.isBehindProxy = true;
        });
        row("targets-differ", "each has a file of its own", "error", "finds no target", [=](ChangedPair& pair) {
            otherReplica(pair);
            pair.change("prometheus-2", "/api/v1/status/config", "t.yml", "other.yml");
            pair.targets("prometheus-2", {});
        });
        const auto inFolders = [=](const char* name, const char* level, const std::string& second) {
            row("prometheus-servers-differ", name, level, "scrape job node", [=](ChangedPair& pair) {
                const char* page = "/api/v1/status/config";
                otherReplica(pair);
                pair.change("prometheus-2", "/api/v1/status/flags", "conf/", "/opt/");
                pair.change("prometheus-1", page, "[t.yml]", "[conf/a.yml]\\n  bearer_token_file: conf/token");
                pair.change("prometheus-2", page, "[t.yml]", "[/opt/b.yml]\\n  " + second);
            });
        };
        inFolders("only their paths differ", "", "bearer_token_file: /opt/token");
        inFolders("their settings differ", "error", "scheme: https");
        const auto relabelled = [=](const char* name, const char* level, const std::string& replacement) {
            row("replica-label-in-alerts", name, level, "", [=](ChangedPair& pair) {
                otherReplica(pair);
                pair.change("prometheus", "/api/v1/status/config", "alerting:",
                    "alerting:\\n  alert_relabel_configs:\\n  - source_labels: [replica]\\n    separator: ;\\n"
                    "    target_label: replica\\n" +
                        replacement + "    action: replace");
            });
        };
        relabelled("an empty replacement is not shown", "", "");
        relabelled("the default is shown", "error", "    replacement: $1\\n");
        const auto startTogether = [](ChangedPair& pair) {
            pair.change("prometheus", "/api/v1/status/runtimeinfo", "00:00:00Z", "00:00:00.123456789Z");
        };
        row("server-named-twice", "a Prometheus", "warning", "counts once", startTogether);
        row("server-named-twice", "two that differ", "", "", [=](ChangedPair& pair) {
            startTogether(pair);
            otherReplica(pair);
        });
        row("server-named-twice", "an Alertmanager", "warning", "alertmanager-3",
            [](ChangedPair& pair) { pair.servers["alertmanager-3"] = pair.servers["alertmanager-1"]; });
    }

    /// Returns one line per coverage gap, with the rules that it affects.
    static std::string gapsOf(const running::Observation& seen)
    {
        std::string out;
        for (const auto& one : deploy::lint::coverageOf(running::readingOf(seen, running::furtherServers(seen))).gaps)
            out += deploy::asLine(one.listed) + " [" + joined(one.rules) + "]\n";
        return out;
    }

private Q_SLOTS:
    static void initTestCase() { running::addLiveRules(); }

    static void troubles_data()
    {
        QTest::addColumn<QString>("rule");
        QTest::addColumn<QString>("level");
        QTest::addColumn<QString>("says");
        QTest::addColumn<PairChange>("change");
        for (const auto add : {addSilences, addInhibitions, addReceivers, addCluster, addSending, addPairs})
            add();
    }
    static void troubles()
    {
        QFETCH(const QString, rule);
        QFETCH(const QString, level);
        QFETCH(const QString, says);
        QFETCH(const PairChange, change);
        ChangedPair pair;
        change(pair);
        QVERIFY(pair.isChanged);
        const auto all = QString::fromStdString(joined(pair.findings(), "\n"));
        const auto found = all.split('\n').filter(" " + rule + ": ");
        QVERIFY2(found.size() == (level.isEmpty() ? 0 : 1), qPrintable(all));
        QVERIFY2(found.isEmpty() || (found[0].startsWith(level) && found[0].contains(says)), qPrintable(all));
    }

    static void unreadPages_data()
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
    /// An unreadable endpoint causes no error finding. It is listed as a gap, with the rule that needs it.
    static void unreadPages()
    {
        QFETCH(const QString, page);
        QFETCH(const QString, rule);
        const auto [server, path] =
            std::pair(page.section('/', 0, 0).toStdString(), ("/" + page.section('/', 1)).toStdString());
        const auto sound = ChangedPair().findings();
        for (const bool isRefused : {true, false}) {
            const auto spoil = [&, server = server, path = path](ChangedPair& pair) {
                if (isRefused)
                    pair.cluster.statuses[server + path] = 429;
                pair.servers[server][path] = "<html>Sign in</html>\n";
            };
            ChangedPair judged, listed;
            spoil(judged);
            spoil(listed);
            for (const std::string& one : judged.findings())
                QVERIFY2(!one.starts_with("error") || std::ranges::count(sound, one) > 0, one.c_str());
            const auto gaps = QString::fromStdString(gapsOf(listed.look()));
            const auto line = gaps.split('\n').filter(isRefused ? "answers with status 429" : "has an unknown form");
            QVERIFY2(line.size() == 1 && line[0].contains(rule), qPrintable(gaps));
        }
    }

    static void theBoundOfAnAnswerIsGiven()
    {
        ChangedPair pair;
        pair.servers["prometheus-1"]["/api/v1/targets?state=active"] += std::string(std::size_t{1} << 20, ' ');
        const auto gaps = gapsOf(pair.look({.answerBytesMax = std::size_t{1} << 20}));
        QVERIFY2(gaps.find("/api/v1/targets: the answer is larger than 1 MiB") != std::string::npos, gaps.c_str());
    }

    static void aPeerThatGaveNoAnswerWasAsked()
    {
        ChangedPair pair;
        pair.cluster.statuses["alertmanager-2"] = 504;
        const auto gaps = gapsOf(pair.look());
        QVERIFY2(gaps.find("one that gave no answer: alertmanager-2") != std::string::npos, gaps.c_str());
        QVERIFY2(gaps.find("was not asked") == std::string::npos, gaps.c_str());
    }

    static void eachRuleSaysWhatItNeeds()
    {
        for (const auto& rule : running::liveRules())
            QVERIFY2(deploy::lint::hasNeeds(rule.texts), std::string(rule.texts.id).c_str());
    }
};

HALAB_TEST(OnCallTest, "on_call")

#include "on_call_test.moc"
