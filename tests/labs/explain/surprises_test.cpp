// Tests the diagnosis of the last notification in a simulated lab: it must name the cause and give matching advice.

#include "explain/traced_lab.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <set>

using namespace halab;
using namespace std::chrono_literals;
using test::TracedLab;

using LabScenario = void (*)(TracedLab& lab);
Q_DECLARE_METATYPE(LabScenario)

class SurprisesTest : public QObject {
    Q_OBJECT

    static void runAppOutage(TracedLab& lab)
    {
        lab.perform("stop", "app").runFor(15s).perform("start", "app").runFor(15s);
    }

    /// Starts the app just after am-2 has flushed, so that am-1 flushes during the peer wait of am-2.
    static void recoverAppAfterFlush(TracedLab& lab)
    {
        lab.runUntilEvent(kind::groupFlush, "am-2").perform("start", "app").runFor(30s);
    }

    static void setPeerTimeout(TracedLab& lab, const std::string& timeout)
    {
        for (const char* node : {"am-1", "am-2"})
            lab.perform(
                   {.fault = "args.set", .node = node, .otherNode = {}, .flags = {{"cluster.peer-timeout", {timeout}}}})
                .perform("restart", node)
                .runFor(15s);
    }

    /// Returns the causes of all unexpected notifications.
    static std::string unexpectedCauses(const explain::DiagnosisReport& report)
    {
        std::set<std::string> causes;
        for (const auto& story : report.stories)
            for (const auto& explanation : story.explanations)
                if (!explanation.diagnosis.isExpected)
                    causes.insert(explanation.cause);
        return joined(causes, " ");
    }

private Q_SLOTS:
    static void diagnosesLastNotification_data()
    {
        QTest::addColumn<LabScenario>("play");
        QTest::addColumn<std::string>("cause");
        QTest::addColumn<std::string>("expectedText"); // must appear in the summary, reason or advice
        QTest::addColumn<std::string>("forbiddenText");
        const auto addRow = [](const char* name, const char* cause, const char* expectedText, const char* forbiddenText,
                                LabScenario play) {
            QTest::newRow(name) << play << std::string(cause) << std::string(expectedText)
                                << std::string(forbiddenText);
        };
        addRow("nothing wrong", "news", "all alerts of the group are resolved", "because", runAppOutage);
        addRow("a reminder", "reminder", "is a reminder", "because",
            [](TracedLab& lab) { runAppOutage(lab.configure({.repeatInterval = "5s"})); });
        addRow("a clock ahead", "clocks-differ", "dated in the future", "new alerts", [](TracedLab& lab) {
            lab.perform("stop", "app").runFor(15s);
            lab.perform({.fault = "skew", .node = "am-1", .otherNode = {}, .duration = 10min}).runFor(40s);
        });
        addRow("two routes", "two-routes", "two routes lead to team", "labeldrop", [](TracedLab& lab) {
            runAppOutage(lab.configure(
                {.childRoutesYaml = "{matchers: [job=app], continue: true}, {matchers: [alertname=AppDown]}"}));
        });
        addRow("one webhook twice", "two-integrations", "both send to pager: webhook[0] and webhook[1]", "route",
            [](TracedLab& lab) { runAppOutage(lab.configure({.webhookCount = 2})); });
        addRow("half a reload", "two-configurations", "different configurations", "continue",
            [](TracedLab& lab) { runAppOutage(lab.configure({.groupBy = "job"}, {"am-2"})); });
        addRow("a reload that changes the group", "regrouped", "am-1 loaded a configuration", "two alerts",
            [](TracedLab& lab) { lab.perform("stop", "app").runFor(15s).configure({.groupBy = "job"}).runFor(10s); });
        addRow("“resolved” from both halves", "not-connected", "The fourth notification came because the link from",
            "all alerts", [](TracedLab& lab) { runAppOutage(lab.perform("partition", "am-1", "am-2").runFor(30s)); });
        addRow("a reminder from both halves", "not-connected", "was cut", "is a reminder", [](TracedLab& lab) {
            lab.configure({.repeatInterval = "10s"})
                .perform("partition", "am-1", "am-2")
                .runFor(30s)
                .perform("stop", "app")
                .runFor(20s);
        });
        addRow("a cut that nobody has noticed", "gossip-lost", "The link from am-1 to am-2 was cut.", "peer-timeout",
            [](TracedLab& lab) {
                lab.perform("stop", "app").runUntilEvent(kind::groupCreated, "am-1").runFor(1500ms);
                lab.perform("partition", "am-1", "am-2").runFor(5s);
            });
        addRow("a slow pager", "short-turn", "am-2 would then have checked its log 11 s after the entry was written",
            "expect duplicates", [](TracedLab& lab) {
                lab.setPagerFlag("answer.delay", "4s").runFor(2s).perform("stop", "app").runFor(20s);
            });
        addRow("a pager that is down", "short-turn", "A receiver should expect duplicates", "15s", [](TracedLab& lab) {
            lab.configure({.groupInterval = "45s"}).perform("stop", "pager").perform("stop", "app");
            lab.runUntilEvent(kind::notificationFailed, "am-2").runFor(1s).perform("start", "pager").runFor(15s);
        });
        addRow("killed before the answer", "unconfirmed", "am-1 was killed", "peer-timeout", [](TracedLab& lab) {
            lab.setPagerFlag("answer.delay", "1s")
                .runFor(2s)
                .perform("stop", "app")
                .runUntilEvent(kind::notificationReceived, "pager");
            lab.perform("kill", "am-1").runFor(6s);
        });
        addRow("paused before the answer", "slept", "am-1 was suspended", "peer-timeout", [](TracedLab& lab) {
            lab.setPagerFlag("answer.delay", "1s")
                .runFor(2s)
                .perform("stop", "app")
                .runUntilEvent(kind::notificationReceived, "pager");
            lab.perform("pause", "am-1").runFor(5s);
        });
        addRow("a look right after a pause", "gossip-lost", "am-1 was suspended in that time", "network",
            [](TracedLab& lab) {
                lab.perform("stop", "app")
                    .runFor(15s)
                    .perform("pause", "am-1")
                    .perform("start", "app")
                    .runFor(22s)
                    .perform("resume", "am-1")
                    .runFor(10s);
            });
        addRow("both disks lost", "forgotten", "Keep --storage.path", "saves its notification log", [](TracedLab& lab) {
            lab.perform("stop", "app").runFor(15s).perform("kill", "am-1").perform("kill", "am-2").runFor(1s);
            lab.perform("wipe", "am-1")
                .perform("wipe", "am-2")
                .perform("start", "am-1")
                .perform("start", "am-2")
                .runFor(30s);
        });
        addRow("blocked UDP", "udp-blocked", "gossip over UDP does not get through", "degraded",
            [](TracedLab& lab) { lab.perform("block.udp", "am-1", "am-2").perform("stop", "app").runFor(10s); });
        addRow("a cut after blocked UDP", "gossip-lost", "was cut", "over UDP", [](TracedLab& lab) {
            lab.perform("block.udp", "am-1", "am-2").runFor(10s).perform("heal", "am-1", "am-2");
            lab.perform("stop", "app").runUntilEvent(kind::groupCreated, "am-1").runFor(1500ms);
            lab.perform("partition", "am-1", "am-2").runFor(5s);
        });
        addRow("servers that disagree", "servers-disagree", "prom-1 reported it as resolved, prom-2 as firing",
            "gossip", [](TracedLab& lab) {
                lab.perform("partition", "prom-1", "app").perform("partition", "prom-2", "app").runFor(20s);
                lab.perform("heal", "prom-1", "app").runFor(2min);
            });
        addRow("no server left", "ran-out", "it was still firing when am-1 last received it", "disagree",
            [](TracedLab& lab) {
                lab.perform("stop", "app").runFor(15s).perform("kill", "prom-1").perform("kill", "prom-2").runFor(1min);
            });
        addRow("only one hears of the end", "resolved-missed", "am-2 never received that it was resolved",
            "group_interval", [](TracedLab& lab) {
                lab.perform("stop", "app").runFor(15s).runUntilEvent(kind::groupFlush, "am-2").runFor(3500ms);
                lab.perform("partition", "prom-1", "am-2")
                    .perform("partition", "prom-2", "am-2")
                    .perform("start", "app")
                    .runFor(8s);
            });
        addRow("a turn longer than the interval", "overtaken",
            "am-2 waited 9 s for its turn, but am-1 flushed the group again after 6 s. Make group_interval longer",
            "same time", [](TracedLab& lab) {
                setPeerTimeout(lab, "9s");
                recoverAppAfterFlush(lab.perform("stop", "app"));
            });
        addRow("flushes out of step", "overtaken", "am-1 flushed 2.5 s after am-2, which waited 3 s for its turn",
            "group_interval", [](TracedLab& lab) {
                lab.perform("stop", "app")
                    .runFor(15s)
                    .perform("reload", "am-2")
                    .runFor(2500ms)
                    .perform("reload", "am-1")
                    .runFor(1s);
                recoverAppAfterFlush(lab);
            });
    }

    static void rejectedNotificationCountsAsUndelivered()
    {
        TracedLab lab;
        lab.setPagerFlag("answer.status", "503").runFor(2s).perform("stop", "app").runFor(10s);
        const auto reportText = joined(explain::writeText(lab.diagnose()), "\n");
        QVERIFY2(reportText.contains("got no notification") && reportText.contains("503"), reportText.c_str());
    }

    static void diagnosesLastNotification()
    {
        QFETCH(LabScenario, play);
        QFETCH(std::string, cause);
        QFETCH(std::string, expectedText);
        QFETCH(std::string, forbiddenText);
        TracedLab lab;
        play(lab);
        const auto report = lab.diagnose();
        const auto reportText = joined(explain::writeText(report), "\n");
        QVERIFY2(report.stories.size() == 1, reportText.c_str());
        const auto& story = report.stories.front();
        QCOMPARE(
            std::ssize(story.notifications), std::ranges::count(lab.events, kind::notificationReceived, &Event::kind));
        const auto explanationIndex = story.findExplanationAt(lab.events.back().at);
        QVERIFY2(explanationIndex, reportText.c_str());
        const auto explanationText = test::formatExplanation(report, story, *explanationIndex);
        const auto& explanation = story.explanations[*explanationIndex];
        const auto diagnosisText =
            explanation.diagnosis.summary + " " + explanation.diagnosis.details + " " + explanation.diagnosis.advice;
        QVERIFY2(explanation.cause == cause, explanationText.c_str());
        QVERIFY2(diagnosisText.contains(expectedText), explanationText.c_str());
        QVERIFY2(!diagnosisText.contains(forbiddenText), explanationText.c_str());
    }

    static void blamesTheKillAfterPowerFailure_data()
    {
        QTest::addColumn<std::string>("first");
        QTest::addColumn<std::string>("second");
        QTest::newRow("2 starts first") << std::string("alertmanager-2") << std::string("alertmanager-3");
        QTest::newRow("3 starts first") << std::string("alertmanager-3") << std::string("alertmanager-2");
    }

    /// In the exercise "name-each-other", both Alertmanagers notify, are killed, and start one after the other.
    static void blamesTheKillAfterPowerFailure()
    {
        QFETCH(std::string, first);
        QFETCH(std::string, second);
        TracedLab lab("name-each-other", 42);
        lab.solveUpTo(7).perform("start", first).runFor(20s).perform("start", second).runFor(20s);
        const auto report = lab.diagnose();
        const auto reportText = joined(explain::writeText(report), "\n");
        const auto& explanations = report.stories.front().explanations;
        QVERIFY2(explanations.size() == 3, reportText.c_str());
        QVERIFY2(explanations[0].cause == "not-connected", reportText.c_str());
        QVERIFY2(explanations[1].diagnosis.summary.contains(first + " had crashed or was killed"), reportText.c_str());
    }

    static void regroupedAlertWasNotCollectedBeforeTheReload()
    {
        TracedLab lab;
        lab.perform("stop", "app").runFor(30s).configure({.groupBy = "job"}).runFor(10s);
        const auto report = lab.diagnose();
        int flushCount = 0;
        for (const auto& entry : report.stories.at(0).timeline) {
            if (entry.kind != explain::HistoryEventKind::Flushed)
                continue;
            ++flushCount;
            QVERIFY2(entry.duration.value_or(0s) < 10s, entry.description.c_str());
        }
        QVERIFY(flushCount >= 2);
    }

    /// The exercise "tcp-is-not-enough" blocks UDP in secret, and the student has to find that out.
    static void namesHiddenUdpBlockOnlyAfterRepair()
    {
        TracedLab lab("tcp-is-not-enough", 42);
        QCOMPARE(unexpectedCauses(lab.solveUpTo(2).diagnose()), std::string("gossip-lost"));
        QVERIFY(joined(explain::writeText(lab.diagnose()), " ").contains("does not see faults"));
        QCOMPARE(unexpectedCauses(lab.solveUpTo(5).diagnose()), std::string("udp-blocked"));
    }

    static void showsRestartBehindFalseResolved()
    {
        TracedLab lab("false-all-clear", 42);
        const auto report = lab.solveUpTo(3).diagnose();
        const auto& story = report.stories.front();
        QCOMPARE(story.explanations.size(), std::size_t{2}); // "resolved", then "firing" again
        for (std::size_t i = 0; i < story.explanations.size(); ++i) {
            std::vector<explain::HistoryEventKind> kinds;
            for (const auto& entry : report.focusOnExplanation(story, i).timeline)
                if (entry.member == "prometheus-1")
                    kinds.push_back(entry.kind);
            const auto text = test::formatExplanation(report, story, i);
            QVERIFY2(kinds == std::vector({explain::HistoryEventKind::Stopping, explain::HistoryEventKind::Started}),
                text.c_str());
            QVERIFY2(story.explanations[i].diagnosis.details.contains("prometheus-1 had restarted"), text.c_str());
        }
    }

    /// The exercise "name-the-cause" plants one of nine hidden faults, chosen by the seed. The setup commands are
    /// omitted from the trace. The test checks the set of causes diagnosed over all nine seeds, not the cause for each
    /// seed.
    static void diagnosesHiddenCausesOfExercise()
    {
        std::set<std::string> foundCauses;
        for (std::uint64_t seed = 1; seed <= 9; ++seed) {
            TracedLab lab("name-the-cause", seed);
            runAppOutage(lab);
            const auto report = lab.diagnose();
            const auto& story = report.stories.front();
            const auto explanationIndex = story.findExplanationAt(story.notifications.back().at);
            QVERIFY2(explanationIndex, qPrintable(QString("seed %1").arg(seed)));
            foundCauses.insert(story.explanations[*explanationIndex].cause);
        }
        QCOMPARE(joined(foundCauses, " "),
            std::string("not-connected reminder short-turn two-alerts two-configurations two-integrations two-routes"));
    }
};

HALAB_TEST(SurprisesTest, "surprises")
#include "surprises_test.moc"
