// Tests the diagnosis of the last notification in a simulated lab: it must name the cause and give matching advice.

#include "explain/played.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <set>

using namespace halab;
using namespace std::chrono_literals;
using test::Played;

using Scenario = void (*)(Played& lab);
Q_DECLARE_METATYPE(Scenario)

class SurprisesTest : public QObject {
    Q_OBJECT

    static void outage(Played& lab) { lab.act("stop", "app").pass(15s).act("start", "app").pass(15s); }

    /// Starts the app just after am-2 has flushed, so that am-1 flushes during the peer wait of am-2.
    static void endAfterFlush(Played& lab) { lab.await(kind::groupFlush, "am-2").act("start", "app").pass(30s); }

    static void setTurn(Played& lab, const std::string& turn)
    {
        for (const char* node : {"am-1", "am-2"})
            lab.act({.fault = "args.set", .node = node, .other = {}, .flags = {{"cluster.peer-timeout", {turn}}}})
                .act("restart", node)
                .pass(15s);
    }

private Q_SLOTS:
    static void causes_data()
    {
        QTest::addColumn<Scenario>("play");
        QTest::addColumn<std::string>("cause");
        QTest::addColumn<std::string>("said"); // must appear in the summary, reason or advice
        QTest::addColumn<std::string>("unsaid");
        const auto row = [](const char* name, const char* cause, const char* said, const char* unsaid, Scenario play) {
            QTest::newRow(name) << play << std::string(cause) << std::string(said) << std::string(unsaid);
        };
        row("nothing wrong", "news", "all alerts of the group are resolved", "because", outage);
        row("a reminder", "reminder", "is a reminder", "because",
            [](Played& lab) { outage(lab.configure({.repeat = "5s"})); });
        row("two routes", "two-routes", "two routes lead to team", "labeldrop", [](Played& lab) {
            outage(lab.configure({.routes = "{matchers: [job=app], continue: true}, {matchers: [alertname=AppDown]}"}));
        });
        row("one webhook twice", "two-integrations", "both send to pager: webhook[0] and webhook[1]", "route",
            [](Played& lab) { outage(lab.configure({.webhooks = 2})); });
        row("half a reload", "two-configurations", "different configurations", "continue",
            [](Played& lab) { outage(lab.configure({.groupBy = "job"}, {"am-2"})); });
        row("a reload that changes the group", "regrouped", "am-1 loaded a configuration", "two alerts",
            [](Played& lab) { lab.act("stop", "app").pass(15s).configure({.groupBy = "job"}).pass(10s); });
        row("“resolved” from both halves", "not-connected", "The fourth notification came because the link from",
            "all alerts", [](Played& lab) { outage(lab.act("partition", "am-1", "am-2").pass(30s)); });
        row("a reminder from both halves", "not-connected", "was cut", "is a reminder", [](Played& lab) {
            lab.configure({.repeat = "10s"}).act("partition", "am-1", "am-2").pass(30s).act("stop", "app").pass(20s);
        });
        row("a cut that nobody has noticed", "gossip-lost", "The link from am-1 to am-2 was cut.", "peer-timeout",
            [](Played& lab) {
                lab.act("stop", "app").await(kind::groupCreated, "am-1").pass(1500ms);
                lab.act("partition", "am-1", "am-2").pass(5s);
            });
        row("a slow pager", "short-turn", "am-2 would then have checked its log 11 s after the entry was written",
            "expect duplicates",
            [](Played& lab) { lab.setPager("answer.delay", "4s").pass(2s).act("stop", "app").pass(20s); });
        row("a pager that is down", "short-turn", "A receiver should expect duplicates", "15s", [](Played& lab) {
            lab.configure({.interval = "45s"}).act("stop", "pager").act("stop", "app");
            lab.await(kind::notificationFailed, "am-2").pass(1s).act("start", "pager").pass(15s);
        });
        row("killed before the answer", "unconfirmed", "am-1 was killed", "peer-timeout", [](Played& lab) {
            lab.setPager("answer.delay", "1s").pass(2s).act("stop", "app").await(kind::notificationReceived, "pager");
            lab.act("kill", "am-1").pass(6s);
        });
        row("paused before the answer", "slept", "am-1 was suspended", "peer-timeout", [](Played& lab) {
            lab.setPager("answer.delay", "1s").pass(2s).act("stop", "app").await(kind::notificationReceived, "pager");
            lab.act("pause", "am-1").pass(5s);
        });
        row("a look right after a pause", "gossip-lost", "am-1 was suspended in that time", "network", [](Played& lab) {
            lab.act("stop", "app")
                .pass(15s)
                .act("pause", "am-1")
                .act("start", "app")
                .pass(22s)
                .act("resume", "am-1")
                .pass(10s);
        });
        row("both disks lost", "forgotten", "Keep --storage.path", "saves its notification log", [](Played& lab) {
            lab.act("stop", "app").pass(15s).act("kill", "am-1").act("kill", "am-2").pass(1s);
            lab.act("wipe", "am-1").act("wipe", "am-2").act("start", "am-1").act("start", "am-2").pass(30s);
        });
        row("servers that disagree", "servers-disagree", "prom-1 reported it as resolved, prom-2 as firing", "gossip",
            [](Played& lab) {
                lab.act("partition", "prom-1", "app").act("partition", "prom-2", "app").pass(20s);
                lab.act("heal", "prom-1", "app").pass(2min);
            });
        row("no server left", "ran-out", "the last report that am-1 had got said “firing”", "disagree",
            [](Played& lab) {
                lab.act("stop", "app").pass(15s).act("kill", "prom-1").act("kill", "prom-2").pass(1min);
            });
        row("only one hears of the end", "resolved-missed", "am-2 never received that it was resolved",
            "group_interval", [](Played& lab) {
                lab.act("stop", "app").pass(15s).await(kind::groupFlush, "am-2").pass(3500ms);
                lab.act("partition", "prom-1", "am-2").act("partition", "prom-2", "am-2").act("start", "app").pass(8s);
            });
        row("a turn longer than the interval", "overtaken",
            "am-2 waited 9 s for its turn, but am-1 flushed the group again after 6 s. Make group_interval longer",
            "same time", [](Played& lab) {
                setTurn(lab, "9s");
                endAfterFlush(lab.act("stop", "app"));
            });
        row("flushes out of step", "overtaken", "am-1 flushed 2.5 s after am-2, which waited 3 s for its turn",
            "group_interval", [](Played& lab) {
                lab.act("stop", "app").pass(15s).act("reload", "am-2").pass(2500ms).act("reload", "am-1").pass(1s);
                endAfterFlush(lab);
            });
    }

    static void aPagerThatAnswersWithAnError()
    {
        Played lab;
        lab.setPager("answer.status", "503").pass(2s).act("stop", "app").pass(10s);
        const auto all = joined(explain::writeText(lab.account()), "\n");
        QVERIFY2(
            all.find("got no notification") != std::string::npos && all.find("503") != std::string::npos, all.c_str());
    }

    static void causes()
    {
        QFETCH(Scenario, play);
        QFETCH(std::string, cause);
        QFETCH(std::string, said);
        QFETCH(std::string, unsaid);
        Played lab;
        play(lab);
        const auto account = lab.account();
        const auto all = joined(explain::writeText(account), "\n");
        QVERIFY2(account.stories.size() == 1, all.c_str());
        const auto& story = account.stories.front();
        QCOMPARE(std::ssize(story.messages), std::ranges::count(lab.events, kind::notificationReceived, &Event::kind));
        const auto answer = story.answerAbout(lab.events.back().at);
        QVERIFY2(answer, all.c_str());
        const auto page = test::pageOf(account, story, *answer);
        const auto& explanation = story.explanations[*answer];
        const auto words =
            explanation.ruling.answer + " " + explanation.ruling.because + " " + explanation.ruling.advice;
        QVERIFY2(explanation.cause == cause, page.c_str());
        QVERIFY2(words.find(said) != std::string::npos, page.c_str());
        QVERIFY2(words.find(unsaid) == std::string::npos, page.c_str());
    }

    /// The exercise selects one of nine hidden causes by its seed, and omits its setup commands from the trace.
    static void theHiddenCauses()
    {
        std::set<std::string> named;
        for (std::uint64_t seed = 1; seed <= 9; ++seed) {
            Played lab("name-the-cause", seed);
            outage(lab);
            const auto account = lab.account();
            const auto& story = account.stories.front();
            const auto answer = story.answerAbout(story.messages.back().at);
            QVERIFY2(answer, qPrintable(QString("seed %1").arg(seed)));
            named.insert(story.explanations[*answer].cause);
        }
        QCOMPARE(joined(named, " "),
            std::string("not-connected reminder short-turn two-alerts two-configurations two-integrations two-routes"));
    }
};

HALAB_TEST(SurprisesTest, "surprises")
#include "surprises_test.moc"
