// Tests rounds: a step repeats the same actions under a different fault each time, and judges each round separately.

#include "support.h"
#include "support/registry.h"

#include <algorithm>

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict;
using halab::lab::Session;
namespace lt = halab::test::lab;

class RoundsTest : public QObject {
    Q_OBJECT

    /// Returns a lab whose first step has two rounds. Each round stops and restarts the node "spare". In round 1, the
    /// node "hook" is stopped. In round 2, the link between "hook" and "spare" is cut.
    static std::string labYaml()
    {
        auto text = lt::smallLab();
        const auto begin = text.find("    anchor: {kind: node.stopped, node_kind: receiver}");
        const auto end = text.find("    hints:");
        return text.replace(begin, end - begin, R"(    rounds:
      title: Try it
      anchor: {kind: node.stopped, at: spare}
      each:
        - hook
        - name: line
          title: line cut
          begin: [{partition: {a: hook, b: spare}}]
          end: [{heal: {a: hook, b: spare}}]
      do:
        - stop: spare
        - wait: 4s
        - start: spare
      rest: 2s
    checks:
      - id: once
        title: Told
        points: 25
        event: {kind: node.stopped, at: spare}
        count: {min: 1, max: 1, window: [0s, 4s]}
        pass: Once without {{round}}.
        fail: [{say: "{{count}} times without {{round}}."}]
      - id: whole
        in: line
        points: 10
        node: {name: hook, state: running}
        pass: The hook runs.
)");
    }

    std::unique_ptr<lt::LabFolder> m_folder;
    std::unique_ptr<Session> m_session;

    void openLab(bool solveCounts = false)
    {
        m_session.reset();
        m_folder = std::make_unique<lt::LabFolder>(labYaml());
        auto opened = Session::open({.labFolder = m_folder->path(),
            .runtime = "simulated",
            .timing = "fast",
            .headless = true,
            .solveCounts = solveCounts});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        m_session = std::move(*opened);
        m_session->world().runUntil([&] { return m_session->runner().isReady(); }, 1min);
    }
    std::vector<halab::lab::RoundView> rounds() const { return m_session->runner().view().steps.front().rounds; }
    void runFor(halab::Duration time)
    {
        m_session->world().runUntil([] { return false; }, time);
    }

private Q_SLOTS:
    /// Verifies that each round of a step gets its own copies of the checks.
    /// The test lab loads only if its points total 100: 25 for the check "once" in each of two rounds, 10 for the check
    /// "whole" in round 2, and 40 for the question.
    void eachRoundHasItsChecks()
    {
        const auto exercise = lt::load(labYaml());
        QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
        const auto& step = exercise->steps.front();
        QCOMPARE(step.rounds.size(), std::size_t{2});
        QCOMPARE(step.rounds[0].title, std::string("hook stopped"));
        QCOMPARE(step.rounds[1].title, std::string("line cut"));
        std::vector<std::string> ids;
        for (const auto& check : step.checks)
            ids.push_back(check.id + " " + check.round);
        QCOMPARE(ids, (std::vector<std::string>{"once-1 hook", "once-2 line", "whole-2 line"}));
        QCOMPARE(step.checks[0].pass, std::string("Once without hook."));
        QCOMPARE(step.checks[0].title, std::string("hook stopped: Told"));
        QVERIFY2(!step.solve.empty(), "what the button does solves it, too");
    }

    void roundResultsUpdateDuringTrial()
    {
        openLab();
        QCOMPARE(rounds().size(), std::size_t{2});
        QCOMPARE(rounds()[0].notificationCount, -1);
        QVERIFY(m_session->play());
        runFor(2s);
        QCOMPARE(rounds()[0].notificationCount, 1);
        QCOMPARE(rounds()[0].verdict, ExerciseVerdict::Unknown); // another event may still arrive
        QCOMPARE(rounds()[1].notificationCount, -1);
        QVERIFY2(!m_session->play(), "one trial at a time");
        runFor(10s);
        QCOMPARE(rounds()[0].verdict, ExerciseVerdict::Pass);
        QCOMPARE(rounds()[1].verdict, ExerciseVerdict::Pass);
        QCOMPARE(m_session->runner().currentStep(), 1);
        QCOMPARE(m_session->runner().score(), 60);
    }

    void onlyLatestTrialCounts()
    {
        openLab();
        QVERIFY(m_session->play());
        runFor(1s);
        QVERIFY(lt::act(*m_session, "start", "spare"));
        runFor(1s);
        QVERIFY(lt::act(*m_session, "stop", "spare"));
        runFor(20s);
        auto results = rounds();
        QCOMPARE(results[0].verdict, ExerciseVerdict::Fail);
        QCOMPARE(results[0].notificationCount, 2);
        QCOMPARE(results[0].text, std::string("2 times without hook."));
        QCOMPARE(results[1].verdict, ExerciseVerdict::Pass);
        const auto step = m_session->runner().view().steps.front();
        QVERIFY2(step.retryInstructions.contains("“Try it”"), step.retryInstructions.c_str());
        QVERIFY(m_session->play());
        runFor(1s);
        results = rounds();
        QVERIFY2(results[1].verdict == ExerciseVerdict::Unknown && results[1].notificationCount == -1,
            "a round of the trial before stays");
        runFor(20s);
        QCOMPARE(m_session->runner().currentStep(), 1);
        QCOMPARE(m_session->runner().score(), 60);
    }

    void solutionEarnsFullPoints()
    {
        openLab(true);
        QVERIFY2(lt::playSolved(*m_session, 5min), lt::describe(*m_session).constData());
        QCOMPARE(m_session->runner().score(), 100);
    }

    void rejectsInvalidRoundsDefinition_data()
    {
        QTest::addColumn<QString>("oldText");
        QTest::addColumn<QString>("newText");
        QTest::addColumn<QString>("message");
        const auto addRow = [](const char* name, const char* oldText, const char* newText, const char* message) {
            QTest::newRow(name) << QString::fromUtf8(oldText) << QString::fromUtf8(newText)
                                << QString::fromUtf8(message);
        };
        addRow("no such node", "        - hook\n", "        - hak\n", "there is no node “hak”");
        addRow("twice", "        - hook\n", "        - hook\n        - hook\n", "two rounds are called “hook”");
        addRow("no such round", "in: line", "in: lane", "there is no round “lane”");
        addRow("points of one round", "points: 25\n", "points: 25\n        in: hook\n",
            "the points of all checks add up to 75");
        addRow("no anchor", "      anchor: {kind: node.stopped, at: spare}\n", "", "“rounds” needs the key “anchor”");
        addRow("an anchor at nobody", "anchor: {kind: node.stopped, at: spare}",
            "anchor: {kind: node.stopped, at: moon}", "there is no node “moon”");
        addRow(
            "two buttons", "    rounds:\n", "    play: {title: Stop, do: [{stop: hook}]}\n    rounds:\n", "not both");
        addRow("half a round", "          end: [{heal: {a: hook, b: spare}}]\n", "", "a round needs the key “end”");
        addRow("rounds without a place", "{{round}}.\n", "{{rund}}.\n", "uses {{rund}}, which is not defined");
    }
    void rejectsInvalidRoundsDefinition()
    {
        QFETCH(QString, oldText);
        QFETCH(QString, newText);
        QFETCH(QString, message);
        const auto exercise = lt::load(lt::with(labYaml(), oldText.toStdString(), newText.toStdString()));
        QVERIFY(!exercise.has_value());
        const auto error = QString::fromStdString(exercise.error().toString());
        QVERIFY2(error.contains(message), qPrintable(error));
    }
};

HALAB_TEST(RoundsTest, "rounds")
#include "rounds_test.moc"
