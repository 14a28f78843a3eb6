// Tests when an attempt at a step begins. In a step without an anchor event, checks do not fail or give feedback until
// the student's first command. After a failure, the next command starts a new attempt. Also covers conditional
// narration and answer IDs.

#include "lab/words/event_text.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict;
using halab::lab::Session;
namespace lt = halab::test::lab;

class AttemptsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<lt::LabFolder> m_folder;
    std::unique_ptr<Session> m_session;

    void openLab(const std::string& text, halab::lab::SavedRun resume = {})
    {
        m_folder = std::make_unique<lt::LabFolder>(text);
        auto session =
            Session::open({.labFolder = m_folder->path(), .runtime = "simulated", .resume = std::move(resume)});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        m_session = std::move(*session);
        QVERIFY(m_session->world().runUntil([&] { return m_session->runner().isReady(); }, 30s));
    }
    void runFor(halab::Duration duration)
    {
        m_session->world().runUntil([] { return false; }, duration);
    }
    halab::lab::CheckView firstCheck() const { return m_session->runner().view().steps.front().checks.front(); }

    /// Returns the small test lab without the anchor event that starts the checks of its first step.
    static std::string labWithoutAnchor()
    {
        return lt::with(lt::smallLab(), "    anchor: {kind: node.stopped, node_kind: receiver}\n", "");
    }
    static std::string labWithChoiceIds()
    {
        return lt::with(lt::smallLab(), "choices: [it stopped, it sang], is: it stopped, wrong: {it sang: No.}",
            "choices: {stopped: The receiver stopped, sang: It sang}, is: stopped, wrong: {sang: No.}, "
            "was: {it stopped: stopped}");
    }

private Q_SLOTS:
    void nothingFailsBeforeTheFirstCommand()
    {
        openLab(labWithoutAnchor());
        for (int i = 0; i < 60; ++i) {
            runFor(1s);
            QCOMPARE(firstCheck().verdict, ExerciseVerdict::Unknown);
            QCOMPARE(firstCheck().text, std::string());
        }
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        runFor(1s);
        QCOMPARE(firstCheck().verdict, ExerciseVerdict::Pass);
    }

    void commandAfterFailureStartsNewAttempt()
    {
        openLab(labWithoutAnchor());
        QVERIFY(lt::act(*m_session, "stop", "spare"));
        runFor(1s);
        QCOMPARE(firstCheck().text, std::string("That was the spare one."));
        runFor(30s);
        QCOMPARE(firstCheck().verdict, ExerciseVerdict::Fail);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        runFor(2s);
        QCOMPARE(firstCheck().verdict, ExerciseVerdict::Pass);
        QCOMPARE(m_session->runner().score(), 60);
    }

    /// Running a step's scripted actions (`play` in lab.yaml) a second time starts a new attempt at the step. Points
    /// from the first attempt are retained.
    void secondPlayStartsNewAttempt_data()
    {
        QTest::addColumn<QString>("nextCommand");
        QTest::addColumn<ExerciseVerdict>("verdict");
        QTest::newRow("played once") << "" << ExerciseVerdict::Fail;
        QTest::newRow("played again") << "play" << ExerciseVerdict::Pass;
        QTest::newRow("the same by hand") << "stop" << ExerciseVerdict::Fail;
    }
    void secondPlayStartsNewAttempt()
    {
        QFETCH(QString, nextCommand);
        QFETCH(ExerciseVerdict, verdict);
        openLab(lt::with(
            lt::with(lt::smallLab(), "node_kind: receiver}\n",
                "at: spare}\n    play: {title: Play it, do: [{stop: {node: spare}}, {start: {node: spare}}]}\n"),
            "      - id: stopped\n        points: 60\n",
            "      - {id: played, points: 20, event: {kind: node.stopped, at: spare}, eventually: {within: 1s}}\n"
            "      - id: stopped\n        points: 40\n"));
        const auto verdictOfLast = [&] { return m_session->runner().view().steps.front().checks.back().verdict; };
        QVERIFY(m_session->play());
        runFor(6s);
        QCOMPARE(m_session->runner().score(), 20);
        if (nextCommand == u"play")
            QVERIFY(m_session->play());
        if (nextCommand == u"stop")
            QVERIFY(lt::act(*m_session, "stop", "spare"));
        QCOMPARE(m_session->runner().score(), 20);
        runFor(6s);
        QCOMPARE(verdictOfLast(), verdict == ExerciseVerdict::Pass ? ExerciseVerdict::Unknown : ExerciseVerdict::Fail);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        runFor(1s);
        QCOMPARE(verdictOfLast(), verdict);
        QCOMPARE(m_session->runner().currentStep(), verdict == ExerciseVerdict::Pass ? 1 : 0);
        QCOMPARE(m_session->runner().score(), verdict == ExerciseVerdict::Pass ? 60 : 20);
    }

    /// The first check passes at the first stop, so starting the node again does not end that attempt by itself.
    void repeatedCommandRestartsTheDeadline()
    {
        openLab(lt::with(lt::smallLab(), "      - id: stopped\n        points: 60\n",
            "      - {id: late, points: 20, event: {kind: node.paused, at: spare}, eventually: {within: 6s}}\n"
            "      - id: stopped\n        points: 40\n"));
        for (const char* fault : {"stop", "start"}) {
            QVERIFY(lt::act(*m_session, fault, "hook"));
            runFor(2s);
        }
        QVERIFY(!firstCheck().isNewAttempt);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        runFor(5s);
        QVERIFY(firstCheck().isNewAttempt && firstCheck().elapsed <= 5s);
        QVERIFY(lt::act(*m_session, "pause", "spare"));
        runFor(1s);
        QCOMPARE(m_session->runner().currentStep(), 1);
    }

    /// A check of a later step can pass early. Its points are added only when the guide reaches that step.
    void unreachedStepEarnsNoPoints()
    {
        openLab(lt::with(lt::with(lt::smallLab(), "points: 40", "points: 20"), "finish: {text: The end.}",
            "  - id: last\n    title: Last\n    text: Stop the spare one.\n    kind: do\n"
            "    anchor: {kind: node.stopped, at: spare}\n    solve: [{stop: {node: spare}}]\n"
            "    checks: [{id: spare, points: 20, node: {name: spare, state: stopped}, eventually: {within: 10s}}]\n"
            "finish: {text: The end.}"));
        for (const char* node : {"hook", "spare"}) { // the question in between stays unanswered
            QVERIFY(lt::act(*m_session, "stop", node));
            runFor(1s);
        }
        const auto guide = m_session->runner().view();
        QCOMPARE(guide.steps.back().checks.front().verdict, ExerciseVerdict::Pass);
        QCOMPARE(guide.steps.back().earned, 0);
        QCOMPARE(guide.score, 60);
        m_session->answer("what", "it stopped");
        runFor(1s);
        QCOMPARE(m_session->runner().score(), 100);
    }

    /// A check must ignore failures from before its step began. The student starts the node "spare" too early, which
    /// triggers the timer of a later step. The student then stops the node again to pass the first step.
    void ignoresFailuresBeforeStepBegins_data()
    {
        QTest::addColumn<QString>("check");
        QTest::newRow("it has failed") << "node: {name: hook, state: running}, always: {for: 5s}";
        QTest::newRow("it waits for more") << "node: {name: hook, state: paused}, eventually: {within: 15m}";
    }
    void ignoresFailuresBeforeStepBegins()
    {
        QFETCH(QString, check);
        const auto bothDown = lt::with(lt::with(lt::smallLab(), "node: {name: hook, state: stopped}",
                                           "node: {name: [hook, spare], state: stopped}"),
            "{slow: 10s, fast: 2s}", "15m");
        openLab(lt::with(bothDown, "  - id: ask\n",
            "  - id: start\n    title: Start\n    text: Start both.\n    kind: do\n"
            "    anchor: {kind: node.started, at: spare}\n    solve: [{start: {node: spare}}]\n"
            "    checks: [{id: second, points: 0, " +
                check.toStdString() + "}]\n  - id: ask\n"));
        const auto secondStepCheck = [&] { return m_session->runner().view().steps[1].checks.front(); };
        for (const auto& [fault, node] :
            {std::pair{"stop", "spare"}, {"start", "spare"}, {"stop", "hook"}, {"stop", "spare"}}) {
            QCOMPARE(m_session->runner().currentStep(), 0);
            QVERIFY(lt::act(*m_session, fault, node));
            runFor(1s);
        }
        QCOMPARE(m_session->runner().currentStep(), 1);
        QCOMPARE(secondStepCheck().verdict, ExerciseVerdict::Unknown);
        QVERIFY(!secondStepCheck().running);
        QVERIFY(lt::act(*m_session, "start", "hook"));
        runFor(1s);
        QVERIFY(lt::act(*m_session, "start", "spare"));
        runFor(1s);
        QVERIFY(secondStepCheck().running);
    }

    void showsNarrationOnlyIfConditionHolds_data()
    {
        QTest::addColumn<bool>("isSpareStopped");
        QTest::newRow("it is") << true;
        QTest::newRow("it is not") << false;
    }
    void showsNarrationOnlyIfConditionHolds()
    {
        QFETCH(bool, isSpareStopped);
        openLab(lt::with(lt::smallLab(), "steps:\n",
            "narration:\n  - on: {kind: node.stopped, at: hook}\n    when: {node: {name: spare, state: stopped}}\n"
            "    say: Now both are stopped.\nsteps:\n"));
        if (isSpareStopped)
            QVERIFY(lt::act(*m_session, "stop", "spare"));
        runFor(1s);
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        runFor(1s);
        QCOMPARE(m_session->runner().narration(), std::string(isSpareStopped ? "Now both are stopped." : ""));
    }

    void countsRepeatedNarrationAndClearsItOnFailure()
    {
        openLab(lt::with(lt::smallLab(), "steps:\n",
            "narration:\n  - {on: {kind: node.skewed}, once: false, say: Go on.}\nsteps:\n"));
        for (const std::uint64_t number : {1, 2}) {
            QVERIFY(m_session->perform({.fault = "skew", .node = "hook", .otherNode = {}, .duration = 1s * number},
                halab::lab::Actor::Student));
            QCOMPARE(m_session->runner().view().narration, std::string("Go on."));
            QCOMPARE(m_session->runner().view().narrationNumber, number);
        }
        QVERIFY(lt::act(*m_session, "stop", "spare"));
        runFor(30s);
        QCOMPARE(firstCheck().verdict, ExerciseVerdict::Fail);
        QCOMPARE(m_session->runner().view().narration, std::string());
    }

    void matchesChoiceByIdTextOrFormerText_data()
    {
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("id") << "stopped";
        QTest::newRow("text") << "The receiver stopped";
        QTest::newRow("text of an older release") << "it stopped";
    }
    void matchesChoiceByIdTextOrFormerText()
    {
        QFETCH(QString, expectedText);
        std::string commandText;
        openLab(labWithChoiceIds());
        m_session->world().trace().subscribe([&](const halab::Event& event) {
            if (event.kind == "answer")
                commandText = halab::lab::formatEventAsCommand(event).value_or("");
        });
        QVERIFY(lt::act(*m_session, "stop", "hook"));
        runFor(1s);
        m_session->answer("what", expectedText.toStdString());
        runFor(1s);
        QVERIFY2(m_session->runner().isFinished(), lt::describe(*m_session).constData());
        QCOMPARE(m_session->runner().score(), 100);
        QCOMPARE(commandText, std::string("answered “The receiver stopped”"));
        const auto question = m_session->runner().view().steps[1].checks.front().questions.front();
        QCOMPARE(question.answer, std::string("stopped"));
        QCOMPARE(question.displayText(question.answer), std::string("The receiver stopped"));
    }

    void savedAnswerFromOlderReleaseStaysCorrect()
    {
        const auto text = lt::with(labWithChoiceIds(), "finish: {text: The end.}",
            "  - id: last\n    title: Last\n    text: Stop the spare one.\n    kind: do\n    solve: [{stop: {node: "
            "spare}}]\n"
            "    checks: [{id: spare, points: 0, node: {name: spare, state: stopped}}]\nfinish: {text: The end.}");
        openLab(text,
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
