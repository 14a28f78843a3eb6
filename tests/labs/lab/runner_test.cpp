// A whole lab, small enough to see through: one receiver that is stopped, in the simulated world.

#include "exercise/snapshot.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Session;
using halab::lab::ExerciseVerdict;
namespace lt = halab::test::lab;

class RunnerTest : public QObject {
    Q_OBJECT

    static halab::Result<std::unique_ptr<Session>> open(const lt::LabFolder& folder, const char* timing = "")
    {
        return Session::open({.labFolder = folder.path(), .runtime = "simulated", .timing = timing});
    }
    static bool untilReady(Session& session)
    {
        return session.world().runUntil([&] { return session.runner().isReady(); }, 30s);
    }
    static void pass(Session& session, halab::Duration time)
    {
        session.world().runUntil([] { return false; }, time);
    }

private Q_SLOTS:
    void aStudentDoesIt()
    {
        lt::LabFolder folder(lt::smallLab());
        auto session = open(folder);
        QVERIFY2(session.has_value(), session ? "" : session.error().toString().c_str());
        QVERIFY(untilReady(**session));
        auto guide = (*session)->snapshot().guide;
        QCOMPARE(guide.currentStep, 0);
        QCOMPARE(guide.steps[0].text, std::string("Stop the hook within ten seconds."));
        QCOMPARE(guide.steps[0].checks[0].verdict, ExerciseVerdict::Unknown);
        QVERIFY(!guide.steps[0].checks[0].running);

        QVERIFY(lt::act(**session, "stop", "hook").has_value());
        pass(**session, 1s);
        guide = (*session)->snapshot().guide;
        QCOMPARE(guide.steps[0].checks[0].verdict, ExerciseVerdict::Pass);
        QCOMPARE(guide.currentStep, 1);
        QCOMPARE(guide.score, 60);
        QCOMPARE((*session)->snapshot().nodes[0].stateText, std::string("stopped by you, 00:00"));

        (*session)->answer("what", "it sang");
        QCOMPARE((*session)->snapshot().guide.steps[1].checks[0].text, std::string("No."));
        QVERIFY(!(*session)->runner().isFinished());
        (*session)->answer("what", "it stopped");
        guide = (*session)->snapshot().guide;
        QVERIFY(guide.finished);
        QCOMPARE(guide.score, 80); // half of the second step's points for the second try
        QCOMPARE(guide.verdict, ExerciseVerdict::Pass);
        QCOMPARE(guide.finishText, std::string("The end."));
    }

    /// The solution waits for a check, and nothing starts the check's clock.
    void theLabGivesUpACheckThatCannotBegin()
    {
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "solve: [{stop: {node: hook}}]", "solve: [{run_until: {check: stopped}}]"));
        auto session = open(folder);
        QVERIFY(session);
        QVERIFY(untilReady(**session));
        QVERIFY((*session)->solveStep());
        pass(**session, 1min);
        QVERIFY((*session)->isSolving());
        pass(**session, 30min);
        QVERIFY(!(*session)->isSolving());
        const auto why = (*session)->solveError();
        QVERIFY2(why.find("was never checked") != std::string::npos, why.c_str());
        QVERIFY(lt::act(**session, "stop", "hook")); // and the student can do it
        pass(**session, 1s);
        QCOMPARE((*session)->runner().currentStep(), 1);
    }

    void withoutTheStudentNothingPasses()
    {
        lt::LabFolder folder(lt::smallLab());
        auto session = open(folder);
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        pass(**session, 10min);
        QVERIFY(!(*session)->runner().isFinished());
        QCOMPARE((*session)->runner().verdict(), ExerciseVerdict::Unknown);
        QCOMPARE((*session)->runner().score(), 0);
    }

    /// Whoever is quick: the lab has passed the step, and has not ended with its solution yet.
    void theNextStepIsSolvedWhenTheLabHasEndedWithTheOneBefore()
    {
        lt::LabFolder folder(lt::smallLab());
        auto session = open(folder);
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        auto& lab = **session;
        QVERIFY(lab.solveStep());
        const auto again = lab.solveStep();
        QVERIFY(!again && again.error().message == "the step is already being solved");
        QVERIFY(lab.world().runUntil([&] { return lab.runner().currentStep() == 1; }, 10s));
        QVERIFY2(lab.isSolving(), "nothing is left to wait for");
        QVERIFY(lab.solveStep());
        QVERIFY(lab.world().runUntil([&] { return lab.runner().isFinished(); }, 10s));
        QVERIFY(lab.runner().allPassed());
        const auto guide = lab.snapshot().guide;
        QVERIFY(guide.steps[0].solved && guide.steps[1].solved);
    }

    void aSolvedStepGivesNoPoints_unlessTheLabIsGraded_data()
    {
        QTest::addColumn<bool>("counts");
        QTest::addColumn<int>("score");
        QTest::newRow("a student pressed Solve") << false << 0;
        QTest::newRow("the lab is graded") << true << 100;
    }

    void aSolvedStepGivesNoPoints_unlessTheLabIsGraded()
    {
        QFETCH(bool, counts);
        QFETCH(int, score);
        lt::LabFolder folder(lt::smallLab());
        auto session = Session::open({.labFolder = folder.path(), .runtime = "simulated", .solveCounts = counts});
        QVERIFY(session.has_value());
        QVERIFY2(lt::playSolved(**session, 5min), lt::describe(**session).constData());
        QVERIFY((*session)->runner().allPassed());
        QCOMPARE((*session)->runner().score(), score);
    }

    void exactlyEnoughPointsAreEnough()
    {
        lt::LabFolder folder(lt::with(lt::smallLab(), "pass: 70", "pass: 60"));
        auto session = open(folder);
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        QVERIFY(lt::act(**session, "stop", "hook").has_value());
        pass(**session, 1s);
        QVERIFY((*session)->skipStep().has_value());
        QCOMPARE((*session)->runner().score(), 60);
        QCOMPARE((*session)->runner().verdict(), ExerciseVerdict::Pass);
    }

    void theWrongNodeGetsAFriendlyWord()
    {
        lt::LabFolder folder(lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"));
        auto session = open(folder);
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        QVERIFY(lt::act(**session, "stop", "spare").has_value());
        pass(**session, 2s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(guide.steps[0].checks[0].verdict, ExerciseVerdict::Unknown);
        QCOMPARE(guide.steps[0].checks[0].text, std::string("That was the spare one."));
        QCOMPARE(guide.currentStep, 0);
    }

    void aFailedStepBeginsAgainWithItsAnchor()
    {
        // Here a stop of the spare one starts the clock, too; the hook runs on until it has run out.
        lt::LabFolder folder(lt::smallLab());
        auto session = open(folder, "fast");
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        QVERIFY(lt::act(**session, "stop", "spare").has_value());
        pass(**session, 6s);
        QCOMPARE((*session)->snapshot().guide.steps[0].checks[0].verdict, ExerciseVerdict::Fail);
        QVERIFY(lt::act(**session, "stop", "hook").has_value());
        pass(**session, 1s);
        QCOMPARE((*session)->snapshot().guide.steps[0].checks[0].verdict, ExerciseVerdict::Pass);
        QCOMPARE((*session)->runner().currentStep(), 1);
    }

    void hintsComeWithTimeAndMayCost()
    {
        lt::LabFolder folder(lt::smallLab());
        auto session = open(folder);
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        QVERIFY(!(*session)->snapshot().guide.steps[0].hints[0].due);
        pass(**session, 21s);
        QVERIFY((*session)->snapshot().guide.steps[0].hints[0].due);
        QVERIFY((*session)->showHint(0).has_value());
        QVERIFY((*session)->showHint(0).has_value()); // seen twice, paid once
        QCOMPARE((*session)->runner().score(), 0); // never negative
        QVERIFY(!(*session)->showHint(1).has_value());
        QVERIFY(lt::act(**session, "stop", "hook").has_value());
        pass(**session, 1s);
        QCOMPARE((*session)->runner().score(), 55);
    }

    void whatCannotBeDoneIsSaid()
    {
        lt::LabFolder folder(lt::smallLab());
        auto session = open(folder);
        QVERIFY(session.has_value());
        auto& s = **session;
        QVERIFY(untilReady(s));
        QCOMPARE(lt::act(s, "stop", "hok").error().message, std::string("there is no node “hok” in this lab"));
        QCOMPARE(lt::act(s, "start", "hook").error().message, std::string("hook is running, so it cannot be started"));
        QVERIFY(lt::act(s, "pause", "hook").has_value());
        QCOMPARE(lt::act(s, "stop", "hook").error().message, std::string("hook is paused, so it cannot be stopped"));
        QVERIFY(lt::act(s, "kill", "hook").has_value());
        QCOMPARE(lt::act(s, "kill", "hook").error().message, std::string("hook is killed, so it cannot be killed"));
        QVERIFY(lt::act(s, "wipe", "hook").has_value());
        QVERIFY(lt::act(s, "start", "hook").has_value());
        pass(s, 1s);
        QCOMPARE(s.snapshot().nodes[0].state, halab::lab::NodeState::Running);
        QCOMPARE(lt::setLink(s, "hook", "nowhere", {}).error().message, std::string("there is no node “nowhere” in this lab"));
    }

    void theSameSeedGivesTheSameTrace()
    {
        lt::LabFolder folder(lt::smallLab());
        std::uint64_t first = 0;
        for (int run = 0; run < 3; ++run) {
            auto session = Session::open({.labFolder = folder.path(), .runtime = "simulated", .solveCounts = true});
            QVERIFY(session.has_value());
            QVERIFY(lt::playSolved(**session, 5min));
            const auto digest = (*session)->world().trace().digest();
            if (run == 0)
                first = digest;
            QCOMPARE(digest, first);
        }
    }

    void aBadFileIsNotOpened()
    {
        lt::LabFolder folder(lt::with(lt::smallLab(), "seed: 7", "sede: 7"));
        const auto session = open(folder);
        QVERIFY(!session.has_value());
        QVERIFY(QString::fromStdString(session.error().toString()).contains(QStringLiteral("lab.yaml:5:1: unknown key “sede”")));
    }
};

HALAB_TEST(RunnerTest, "runner")

#include "runner_test.moc"
