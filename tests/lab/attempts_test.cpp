// Tests attempts at a step. Without an anchor event, no check fails or gives feedback before the student's first
// command, and the next command restarts a failed check. Also covers conditional narration and answer IDs.

#include "lab/words/event_words.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Session;
using halab::lab::Verdict;
namespace lt = halab::test::lab;

class AttemptsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<lt::LabFolder> m_folder;
    std::unique_ptr<Session> m_session;

    void open(const std::string& text, halab::lab::SavedRun resume = {})
    {
        m_folder = std::make_unique<lt::LabFolder>(text);
        auto session =
            Session::open({.labFolder = m_folder->path(), .runtime = "simulated", .resume = std::move(resume)});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        m_session = std::move(*session);
        QVERIFY(m_session->world().runUntil([&] { return m_session->runner().isReady(); }, 30s));
    }
    void pass(halab::Duration time)
    {
        m_session->world().runUntil([] { return false; }, time);
    }
    halab::lab::CheckView check() const { return m_session->runner().view().steps.front().checks.front(); }

    /// Returns the small test lab without the anchor event that starts the checks of its first step.
    static std::string withoutAnchor()
    {
        return lt::with(lt::smallLab(), "    anchor: {kind: node.stopped, node_kind: receiver}\n", "");
    }
    static std::string withIds()
    {
        return lt::with(lt::smallLab(), "choices: [it stopped, it sang], is: it stopped, wrong: {it sang: No.}",
            "choices: {stopped: The receiver stopped, sang: It sang}, is: stopped, wrong: {sang: No.}, "
            "was: {it stopped: stopped}");
    }

private Q_SLOTS:
    void nothingFailsBeforeTheFirstCommand()
    {
        open(withoutAnchor());
        for (int i = 0; i < 60; ++i) {
            pass(1s);
            QCOMPARE(check().verdict, Verdict::Unknown);
            QCOMPARE(check().text, std::string());
        }
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        pass(1s);
        QCOMPARE(check().verdict, Verdict::Pass);
    }

    void afterAFailureTheNextCommandIsANewAttempt()
    {
        open(withoutAnchor());
        QVERIFY(lt::act(*m_session, "stop", "spare"));
        pass(1s);
        QCOMPARE(check().text, std::string("That was the spare one."));
        pass(30s);
        QCOMPARE(check().verdict, Verdict::Fail);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        pass(2s);
        QCOMPARE(check().verdict, Verdict::Pass);
        QCOMPARE(m_session->runner().score(), 60);
    }

    /// Points from the first attempt are retained.
    void aSecondPlayIsANewAttempt_data()
    {
        QTest::addColumn<QString>("again");
        QTest::addColumn<Verdict>("verdict");
        QTest::newRow("played once") << "" << Verdict::Fail;
        QTest::newRow("played again") << "play" << Verdict::Pass;
        QTest::newRow("the same by hand") << "stop" << Verdict::Fail;
    }
    void aSecondPlayIsANewAttempt()
    {
        QFETCH(QString, again);
        QFETCH(Verdict, verdict);
        open(lt::with(
            lt::with(lt::smallLab(), "node_kind: receiver}\n",
                "at: spare}\n    play: {title: Play it, do: [{stop: {node: spare}}, {start: {node: spare}}]}\n"),
            "      - id: stopped\n        points: 60\n",
            "      - {id: played, points: 20, event: {kind: node.stopped, at: spare}, eventually: {within: 1s}}\n"
            "      - id: stopped\n        points: 40\n"));
        const auto verdictOfLast = [&] { return m_session->runner().view().steps.front().checks.back().verdict; };
        QVERIFY(m_session->play());
        pass(6s);
        QCOMPARE(m_session->runner().score(), 20);
        if (again == u"play")
            QVERIFY(m_session->play());
        if (again == u"stop")
            QVERIFY(lt::act(*m_session, "stop", "spare"));
        QCOMPARE(m_session->runner().score(), 20);
        pass(6s);
        QCOMPARE(verdictOfLast(), verdict == Verdict::Pass ? Verdict::Unknown : Verdict::Fail);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        pass(1s);
        QCOMPARE(verdictOfLast(), verdict);
        QCOMPARE(m_session->runner().currentStep(), verdict == Verdict::Pass ? 1 : 0);
        QCOMPARE(m_session->runner().score(), verdict == Verdict::Pass ? 60 : 20);
    }

    /// A check can pass before the guide reaches its step, but its points count only from then on.
    void aStepThatNobodyHasReachedHasNoPoints()
    {
        open(lt::with(lt::with(lt::smallLab(), "points: 40", "points: 20"), "finish: {text: The end.}",
            "  - id: last\n    title: Last\n    text: Stop the spare one.\n    kind: do\n"
            "    anchor: {kind: node.stopped, at: spare}\n    solve: [{stop: {node: spare}}]\n"
            "    checks: [{id: spare, points: 20, node: {name: spare, state: stopped}, eventually: {within: 10s}}]\n"
            "finish: {text: The end.}"));
        for (const char* node : {"hook", "spare"}) { // the question in between stays unanswered
            QVERIFY(lt::act(*m_session, "stop", node));
            pass(1s);
        }
        const auto ahead = m_session->runner().view();
        QCOMPARE(ahead.steps.back().checks.front().verdict, Verdict::Pass);
        QCOMPARE(ahead.steps.back().earned, 0);
        QCOMPARE(ahead.score, 60);
        m_session->answer("what", "it stopped");
        pass(1s);
        QCOMPARE(m_session->runner().score(), 100);
    }

    /// The student starts the node "spare" too early, and stops it again to pass the first step.
    void whatWentWrongBeforeAStepDoesNotCount_data()
    {
        QTest::addColumn<QString>("check");
        QTest::newRow("it has failed") << "node: {name: hook, state: running}, always: {for: 5s}";
        QTest::newRow("it waits for more") << "node: {name: hook, state: paused}, eventually: {within: 15m}";
    }
    void whatWentWrongBeforeAStepDoesNotCount()
    {
        QFETCH(QString, check);
        const auto bothDown = lt::with(lt::with(lt::smallLab(), "node: {name: hook, state: stopped}",
                                           "node: {name: [hook, spare], state: stopped}"),
            "{slow: 10s, fast: 2s}", "15m");
        open(lt::with(bothDown, "  - id: ask\n",
            "  - id: start\n    title: Start\n    text: Start both.\n    kind: do\n"
            "    anchor: {kind: node.started, at: spare}\n    solve: [{start: {node: spare}}]\n"
            "    checks: [{id: second, points: 0, " +
                check.toStdString() + "}]\n  - id: ask\n"));
        const auto second = [&] { return m_session->runner().view().steps[1].checks.front(); };
        for (const auto& [fault, node] :
            {std::pair{"stop", "spare"}, {"start", "spare"}, {"stop", "hook"}, {"stop", "spare"}}) {
            QCOMPARE(m_session->runner().currentStep(), 0);
            QVERIFY(lt::act(*m_session, fault, node));
            pass(1s);
        }
        QCOMPARE(m_session->runner().currentStep(), 1);
        QCOMPARE(second().verdict, Verdict::Unknown);
        QVERIFY(!second().running);
        QVERIFY(lt::act(*m_session, "start", "hook"));
        pass(1s);
        QVERIFY(lt::act(*m_session, "start", "spare"));
        pass(1s);
        QVERIFY(second().running);
    }

    void aSentenceIsSaidOnlyWhereItIsTrue_data()
    {
        QTest::addColumn<bool>("isSpareStopped");
        QTest::newRow("it is") << true;
        QTest::newRow("it is not") << false;
    }
    void aSentenceIsSaidOnlyWhereItIsTrue()
    {
        QFETCH(bool, isSpareStopped);
        open(lt::with(lt::smallLab(), "steps:\n",
            "narration:\n  - on: {kind: node.stopped, at: hook}\n    when: {node: {name: spare, state: stopped}}\n"
            "    say: Now both are stopped.\nsteps:\n"));
        if (isSpareStopped)
            QVERIFY(lt::act(*m_session, "stop", "spare"));
        pass(1s);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        pass(1s);
        QCOMPARE(m_session->runner().narration(), std::string(isSpareStopped ? "Now both are stopped." : ""));
    }

    void aSentenceIsCountedEachTimeAndGoesWhenTheStepFails()
    {
        open(lt::with(lt::smallLab(), "steps:\n",
            "narration:\n  - {on: {kind: node.skewed}, once: false, say: Go on.}\nsteps:\n"));
        for (const std::uint64_t number : {1, 2}) {
            QVERIFY(m_session->perform(
                {.fault = "skew", .node = "hook", .other = {}, .by = 1s * number}, halab::lab::Actor::Student));
            QCOMPARE(m_session->runner().view().narration, std::string("Go on."));
            QCOMPARE(m_session->runner().view().narrationNumber, number);
        }
        QVERIFY(lt::act(*m_session, "stop", "spare"));
        pass(30s);
        QCOMPARE(check().verdict, Verdict::Fail);
        QCOMPARE(m_session->runner().view().narration, std::string());
    }

    void aChoiceIsKnownByItsIdItsTextAndAnEarlierText_data()
    {
        QTest::addColumn<QString>("said");
        QTest::newRow("id") << "stopped";
        QTest::newRow("text") << "The receiver stopped";
        QTest::newRow("text of an older release") << "it stopped";
    }
    void aChoiceIsKnownByItsIdItsTextAndAnEarlierText()
    {
        QFETCH(QString, said);
        std::string told;
        open(withIds());
        m_session->world().trace().subscribe([&](const halab::Event& event) {
            if (event.kind == "answer")
                told = halab::lab::commandOf(event).value_or("");
        });
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        pass(1s);
        m_session->answer("what", said.toStdString());
        pass(1s);
        QVERIFY2(m_session->runner().isFinished(), lt::describe(*m_session).constData());
        QCOMPARE(m_session->runner().score(), 100);
        QCOMPARE(told, std::string("answered “The receiver stopped”"));
        const auto question = m_session->runner().view().steps[1].checks.front().questions.front();
        QCOMPARE(question.answer, std::string("stopped"));
        QCOMPARE(question.shown(question.answer), std::string("The receiver stopped"));
    }

    void aSavedAnswerOfAnOlderReleaseStaysRight()
    {
        const auto text = lt::with(withIds(), "finish: {text: The end.}",
            "  - id: last\n    title: Last\n    text: Stop the spare one.\n    kind: do\n    solve: [{stop: {node: "
            "spare}}]\n"
            "    checks: [{id: spare, points: 0, node: {name: spare, state: stopped}}]\nfinish: {text: The end.}");
        open(text,
            {.timing = "slow",
                .steps = {{.id = "stop", .points = {{"stopped", 60}}, .answers = {}},
                    {.id = "ask", .points = {{"answered", 40}}, .answers = {{"what", "it stopped"}}}}});
        QVERIFY(m_session->world().runUntil([&] { return m_session->runner().currentStep() == 2; }, 60s));
        QCOMPARE(m_session->runner().score(), 100);
        const auto question = m_session->runner().view().steps[1].checks.front().questions.front();
        QCOMPARE(question.answer, std::string("stopped"));
    }
};

HALAB_TEST(AttemptsTest, "attempts")
#include "attempts_test.moc"
