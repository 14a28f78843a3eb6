// Tests that the guide stays in step with the lab. If pauses are enabled, a timed step starts only when the student can
// see it. A message that is no longer true must be withdrawn or updated.

#include "host/vocabulary.h"
#include "lab/solved_labs.h"
#include "lab/student.h"
#include "support/registry.h"
#include "support/sweep.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class GuideFreshnessTest : public QObject {
    Q_OBJECT

    /// Returns the YAML of smallLab() with an extra step, containing `check`, between its two steps.
    static std::string smallLabWithCheck(const std::string& check)
    {
        return lt::with(lt::smallLab(), "  - id: ask\n",
            "  - id: watch\n    title: Watch\n    text: Watch.\n    kind: observe\n    solve: [{wait: 1s}]\n"
            "    checks: [{id: seen, " +
                check + "}]\n  - id: ask\n");
    }

    static std::unique_ptr<halab::lab::Session> openAndWaitUntilReady(
        const lt::LabFolder& folder, bool hasPauses = false)
    {
        auto session =
            halab::lab::Session::open({.labFolder = folder.path(), .runtime = "simulated", .labPauses = hasPauses});
        if (!session)
            qFatal("%s", session.error().toString().c_str());
        (*session)->world().runUntil([&] { return (*session)->runner().isReady(); }, 1min);
        return std::move(*session);
    }

    static std::unique_ptr<halab::lab::Session> openCourseLab(const std::string& lab)
    {
        return lt::openSimulated(QString::fromStdString(lt::sourceFolder() + "/labs/" + lab), "classroom");
    }

    /// Applies `fault` to `node`, then runs for `runTime` or until the lab pauses.
    static void performAndRun(
        halab::lab::Session& session, const char* fault, const char* node, halab::Duration runTime)
    {
        QVERIFY(lt::act(session, fault, node));
        session.world().runUntil([&] { return session.world().speed() <= 0; }, runTime);
    }

private Q_SLOTS:
    static void pausesBeforeTimedStep_data()
    {
        QTest::addColumn<QString>("check");
        QTest::addColumn<bool>("hasPauses");
        QTest::addColumn<bool>("waitsForReader");
        QTest::addColumn<bool>("expectsPause");
        const QString timed = QStringLiteral("node: {name: spare, state: running}, always: {for: 3s}");
        QTest::newRow("its clock runs") << timed << true << true << true;
        QTest::newRow("it has no clock") << "node: {name: spare, state: stopped}" << true << true << false;
        QTest::newRow("pauses are off") << timed << false << true << false;
        QTest::newRow("all steps are in sight") << timed << true << false << false;
    }

    static void pausesBeforeTimedStep()
    {
        QFETCH(const QString, check);
        QFETCH(const bool, hasPauses);
        QFETCH(const bool, waitsForReader);
        QFETCH(const bool, expectsPause);
        const lt::LabFolder folder(smallLabWithCheck(check.toStdString()));
        const auto session = openAndWaitUntilReady(folder, hasPauses);
        session->setWaitsForReader(waitsForReader);
        performAndRun(*session, "stop", "hook", 20s);
        const auto snapshot = session->snapshot();
        QCOMPARE(snapshot.speed <= 0, expectsPause);
        QCOMPARE(snapshot.pause.beforeStep, expectsPause ? 1 : -1);
        if (!expectsPause)
            return;
        QCOMPARE(snapshot.guide.steps.at(1).checks.front().remaining, halab::Duration{3s});
        session->run(1, halab::lab::RunUntil::Nothing);
        QVERIFY(session->world().runUntil([&] { return session->runner().currentStep() == 2; }, 4s));
    }

    static void labsHaveNoStartPausesOrMisleadingWindows_data() { halab::test::addGuidedLabRows(); }

    /// Checks two rules for every lab. First, no pause may trigger on the start of a step: its instruction would appear
    /// while the previous step is still on screen. Second, a check's time window must be at most 40 s or at least 10
    /// min. The guide presents a window below 10 min as the check's duration, which would be misleading for a deadline.
    static void labsHaveNoStartPausesOrMisleadingWindows()
    {
        QFETCH(const QString, lab);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), "classroom");
        QVERIFY(exercise);
        for (const auto& step : exercise->steps) {
            for (const auto& pause : step.pauses)
                QVERIFY2(pause.on.kind != halab::kind::stepStarted, step.id.c_str());
            for (const auto& check : step.checks)
                QVERIFY2(check.temporal.to <= 40s || check.temporal.to >= 10min, check.id.c_str());
        }
    }

    /// While the lab is paused, a student can act at the very moment of the narrated event.
    static void captionEndsWhenStudentKillsItsNodeAtOnce()
    {
        const auto session = openCourseLab("silence-sync");
        QVERIFY(session && lt::advanceToStep(*session, "expire") && session->solveStep());
        const auto isNarrated = [&] { return session->runner().view().narration.starts_with("alertmanager-2 knows"); };
        QVERIFY(session->world().runUntil(isNarrated, 10s));
        QVERIFY(lt::act(*session, "kill", "alertmanager-2"));
        QVERIFY(!isNarrated());
    }

    static void newPrometheusIsNotSaidToLackTargets()
    {
        const auto session = openCourseLab("lose-one-prometheus");
        QVERIFY(session);
        session->world().runUntil([] { return false; }, 3s);
        const auto snapshot = session->snapshot();
        const auto node = std::ranges::find(snapshot.nodes, "prometheus-1", &halab::lab::NodeView::name);
        QCOMPARE(node->stateText, std::string("finding its targets"));
    }

    static void playButtonCompletesPartlyDoneStep()
    {
        const auto session = openCourseLab("three-ways-to-leave");
        QVERIFY(session && lt::advanceToStep(*session, "break-2"));
        QVERIFY(lt::act(*session, "start", "alertmanager-1"));
        QVERIFY(session->play());
        QVERIFY2(session->world().runUntil([&] { return session->runner().step()->id == "crash"; }, 20s),
            lt::describe(*session).constData());
    }

    static void playedOutageIsNoMistake()
    {
        const auto session = openCourseLab("name-the-cause");
        QVERIFY(session && lt::advanceToStep(*session, "observe") && session->play());
        session->world().runUntil([] { return false; }, 5s);
        const auto resolved = session->snapshot().guide.steps.front().checks.back();
        QVERIFY2(resolved.text.starts_with("The app is still stopped."), resolved.text.c_str());
        QVERIFY(!resolved.reportsMistake);
    }

    /// The first step stops alertmanager-1 for good. Stopping it again after a wrong start repairs that mistake.
    static void repeatedStopOfEarlierStepIsNoObstacle()
    {
        const auto session = openCourseLab("name-each-other");
        QVERIFY(session && lt::advanceToStep(*session, "light"));
        performAndRun(*session, "start", "alertmanager-1", 5s);
        performAndRun(*session, "stop", "alertmanager-1", 5s);
        QVERIFY(session->snapshot().guide.obstacles.empty());
        performAndRun(*session, "stop", "prometheus-1", 5s);
        QCOMPARE(session->snapshot().guide.obstacles.size(), std::size_t(1));
    }

    static void cutWhileLabGetsReadyCountsForFirstStep()
    {
        const auto probe = openCourseLab("silence-in-a-split"), session = openCourseLab("silence-in-a-split");
        QVERIFY(probe && session && probe->world().runUntil([&] { return probe->runner().isReady(); }, 1min));
        auto& world = session->world();
        world.runUntil([] { return false; }, probe->world().now() - world.now() - 50ms);
        QVERIFY(!session->runner().isReady());
        QVERIFY(session->perform({.fault = "partition", .node = "alertmanager-1", .otherNode = "alertmanager-2"},
            halab::lab::Actor::Student));
        world.runUntil([] { return false; }, 15s);
        QCOMPARE(session->snapshot().guide.steps.front().checks.back().verdict, halab::lab::ExerciseVerdict::Pass);
    }

    static void guideReportsSentTestAlert()
    {
        const auto session = openCourseLab("ghost");
        QVERIFY(session && lt::advanceToStep(*session, "who"));
        QCOMPARE(session->snapshot().guide.steps.at(1).commands, std::vector<std::string>{"Sent a test alert."});
    }

    /// When alertmanager-1 is killed, the longest gap between heartbeats must be at least two intervals and less than
    /// three. The exercise text claims: “A little more than two intervals. Three leave a margin.”
    static void heartbeatGapMatchesExerciseText()
    {
        constexpr auto interval = 4s;
        halab::Duration longestGap{};
        for (auto phase = 0ms; phase < interval; phase += 400ms) {
            const auto session = openCourseLab("watchdog");
            QVERIFY(session && lt::advanceToStep(*session, "count"));
            auto& world = session->world();
            world.runUntil([] { return false; }, interval + phase);
            QVERIFY(lt::act(*session, "reload", "alertmanager-2")); // shifts its flushes by `phase`
            std::vector<halab::Time> heartbeats;
            const auto subscription = world.trace().subscribe(
                [&](const halab::Event& event) { heartbeats.push_back(event.at); }, halab::kind::notificationReceived);
            world.runUntil([] { return false; }, 2 * interval);
            const auto killed = lt::act(*session, "kill", "alertmanager-1");
            world.runUntil([] { return false; }, 5 * interval);
            world.trace().unsubscribe(subscription);
            QVERIFY(killed && !heartbeats.empty());
            heartbeats.push_back(world.now());
            for (std::size_t i = 1; i < heartbeats.size(); ++i)
                longestGap = std::max(longestGap, heartbeats[i] - heartbeats[i - 1]);
        }
        QVERIFY2(longestGap >= 2 * interval && longestGap < 3 * interval,
            qPrintable(QString::number(halab::seconds(longestGap))));
    }

    static void withdrawsCaption_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("node");
        QTest::addColumn<int>("seconds");
        QTest::newRow("its event is undone") << "resume"
                                             << "spare" << 0;
        QTest::newRow("another node changes") << "restart"
                                              << "hook" << 1;
        QTest::newRow("it is old") << ""
                                   << "" << 40;
    }

    static void withdrawsCaption()
    {
        QFETCH(QString, fault);
        QFETCH(QString, node);
        QFETCH(int, seconds);
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "steps:\n", "narration: [{on: {kind: node.paused}, say: It sleeps.}]\nsteps:\n"));
        const auto session = openAndWaitUntilReady(folder);
        performAndRun(*session, "pause", "spare", 1s);
        QCOMPARE(session->snapshot().guide.narration, std::string("It sleeps."));
        if (!fault.isEmpty())
            performAndRun(*session, qPrintable(fault), qPrintable(node), 0s);
        session->world().runUntil([] { return false; }, std::chrono::seconds{seconds});
        QCOMPARE(session->snapshot().guide.narration, std::string());
    }

    static void updatesFailureTextWhenStateChanges_data()
    {
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("a state")
            << "node: {name: hook, state: running}, eventually: {within: 2s}, fail: [{say: Not yet.}]"
            << "Not yet."
            << "This is true now";
        QTest::newRow("a lasting state")
            << "node: {name: hook, state: running}, always: {for: 2s}, fail: [{say: Away.}]"
            << "Away."
            << "This is true again";
        QTest::newRow("a node that was missed")
            << "notification: {receiver: hook}, never: {until: 2s}, fail: [{say: One came.}]"
            << "hook is stopped, but this check needs it."
            << "The cause is gone";
        QTest::newRow("an event") << "event: {kind: node.started}, eventually: {within: 2s}, fail: [{say: None.}]"
                                  << "None."
                                  << "It came too late";
    }

    static void updatesFailureTextWhenStateChanges()
    {
        QFETCH(const QString, check);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        const lt::LabFolder folder(smallLabWithCheck(check.toStdString()));
        const auto session = openAndWaitUntilReady(folder);
        const auto text = [&] {
            return QString::fromStdString(session->snapshot().guide.steps.at(1).checks.front().text);
        };
        performAndRun(*session, "stop", "hook", 10s);
        QCOMPARE(text(), before);
        QVERIFY(session->perform({.fault = "start", .node = "hook", .otherNode = {}}, halab::lab::Actor::Lab));
        session->world().runUntil([] { return false; }, 2s);
        QVERIFY2(text().startsWith(after), qPrintable(text()));
    }
};

HALAB_TEST(GuideFreshnessTest, "still_true")
#include "still_true_test.moc"
