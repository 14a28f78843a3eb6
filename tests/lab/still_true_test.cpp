// Tests that a timed step starts only once it is shown, and that the guide withdraws or updates a message that no
// longer holds.

#include "host/vocabulary.h"
#include "lab/solved.h"
#include "lab/student.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class StillTrueTest : public QObject {
    Q_OBJECT

    /// Returns the YAML of smallLab() with an extra step, containing `check`, between its two steps.
    static std::string withCheck(const std::string& check)
    {
        return lt::with(lt::smallLab(), "  - id: ask\n",
            "  - id: watch\n    title: Watch\n    text: Watch.\n    kind: observe\n    solve: [{wait: 1s}]\n"
            "    checks: [{id: seen, " +
                check + "}]\n  - id: ask\n");
    }

    static std::unique_ptr<halab::lab::Session> open(const lt::LabFolder& folder, bool hasPauses = false)
    {
        auto session =
            halab::lab::Session::open({.labFolder = folder.path(), .runtime = "simulated", .labPauses = hasPauses});
        if (!session)
            qFatal("%s", session.error().toString().c_str());
        (*session)->world().runUntil([&] { return (*session)->runner().isReady(); }, 1min);
        return std::move(*session);
    }

    static std::unique_ptr<halab::lab::Session> course(const std::string& lab)
    {
        return lt::openSimulated(QString::fromStdString(lt::sourceFolder() + "/labs/" + lab), "classroom");
    }

    /// Applies `fault` to `node`, then runs for `runTime` or until the lab pauses.
    static void act(halab::lab::Session& session, const char* fault, const char* node, halab::Duration then)
    {
        QVERIFY(lt::act(session, fault, node));
        session.world().runUntil([&] { return session.world().speed() <= 0; }, then);
    }

private Q_SLOTS:
    static void timeWaitsBeforeAStep_data()
    {
        QTest::addColumn<QString>("check");
        QTest::addColumn<bool>("hasPauses");
        QTest::addColumn<bool>("isRead");
        QTest::addColumn<bool>("waits");
        const QString timed = QStringLiteral("node: {name: spare, state: running}, always: {for: 3s}");
        QTest::newRow("its clock runs") << timed << true << true << true;
        QTest::newRow("it has no clock") << "node: {name: spare, state: stopped}" << true << true << false;
        QTest::newRow("pauses are off") << timed << false << true << false;
        QTest::newRow("all steps are in sight") << timed << true << false << false;
    }

    static void timeWaitsBeforeAStep()
    {
        QFETCH(const QString, check);
        QFETCH(const bool, hasPauses);
        QFETCH(const bool, isRead);
        QFETCH(const bool, waits);
        const lt::LabFolder folder(withCheck(check.toStdString()));
        const auto session = open(folder, hasPauses);
        session->setWaitsForReader(isRead);
        act(*session, "stop", "hook", 20s);
        const auto snapshot = session->snapshot();
        QCOMPARE(snapshot.speed <= 0, waits);
        QCOMPARE(snapshot.pause.beforeStep, waits ? 1 : -1);
        if (!waits)
            return;
        QCOMPARE(snapshot.guide.steps.at(1).checks.front().left, halab::Duration{3s});
        session->run(1, halab::lab::RunUntil::Nothing);
        QVERIFY(session->world().runUntil([&] { return session->runner().currentStep() == 2; }, 4s));
    }

    static void noOrderAndNoTimeIsToldWrongly_data() { lt::labsAndTimings(); }

    /// A pause at the start of a step would show its instruction while the previous step is still on screen. The guide
    /// presents a check window under ten minutes as the time that the check takes, so a deadline for the student must
    /// be at least ten minutes.
    static void noOrderAndNoTimeIsToldWrongly()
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

    static void aButtonGoesOnWhereTheStudentHasBegun()
    {
        const auto session = course("three-ways-to-leave");
        QVERIFY(session && lt::goTo(*session, "break-2"));
        QVERIFY(lt::act(*session, "start", "alertmanager-1"));
        QVERIFY(session->play());
        QVERIFY2(session->world().runUntil([&] { return session->runner().step()->id == "crash"; }, 20s),
            lt::describe(*session).constData());
    }

    static void aLabThatHasSentAnAlertSaysSo()
    {
        const auto session = course("ghost");
        QVERIFY(session && lt::goTo(*session, "who"));
        QCOMPARE(session->snapshot().guide.steps.at(1).commands, std::vector<std::string>{"Sent a test alert."});
    }

    /// Verifies the exercise's claim about the longest gap: “A little more than two intervals. Three leave a margin.”
    static void theGapOfTheHeartbeatIsAsTheExerciseSays()
    {
        constexpr auto interval = 4s;
        halab::Duration longest{};
        for (auto phase = 0ms; phase < interval; phase += 400ms) {
            const auto session = course("watchdog");
            QVERIFY(session && lt::goTo(*session, "count"));
            auto& world = session->world();
            world.runUntil([] { return false; }, interval + phase);
            QVERIFY(lt::act(*session, "reload", "alertmanager-2")); // shifts its flushes by `phase`
            std::vector<halab::Time> beats;
            const auto heard = world.trace().subscribe(
                [&](const halab::Event& event) { beats.push_back(event.at); }, halab::kind::notificationReceived);
            world.runUntil([] { return false; }, 2 * interval);
            const auto killed = lt::act(*session, "kill", "alertmanager-1");
            world.runUntil([] { return false; }, 5 * interval);
            world.trace().unsubscribe(heard);
            QVERIFY(killed && !beats.empty());
            beats.push_back(world.now());
            for (std::size_t i = 1; i < beats.size(); ++i)
                longest = std::max(longest, beats[i] - beats[i - 1]);
        }
        QVERIFY2(
            longest >= 2 * interval && longest < 3 * interval, qPrintable(QString::number(halab::seconds(longest))));
    }

    static void narrationGoesWithItsEvent()
    {
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "steps:\n", "narration: [{on: {kind: node.paused}, say: It sleeps.}]\nsteps:\n"));
        const auto session = open(folder);
        act(*session, "pause", "spare", 1s);
        act(*session, "restart", "hook", 1s);
        QCOMPARE(session->snapshot().guide.narration, std::string("It sleeps."));
        act(*session, "resume", "spare", 0s);
        QCOMPARE(session->snapshot().guide.narration, std::string());
    }

    static void anExplanationFollowsWhatHappens_data()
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

    static void anExplanationFollowsWhatHappens()
    {
        QFETCH(const QString, check);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        const lt::LabFolder folder(withCheck(check.toStdString()));
        const auto session = open(folder);
        const auto text = [&] {
            return QString::fromStdString(session->snapshot().guide.steps.at(1).checks.front().text);
        };
        act(*session, "stop", "hook", 10s);
        QCOMPARE(text(), before);
        QVERIFY(session->perform({.fault = "start", .node = "hook", .other = {}}, halab::lab::Actor::Lab));
        session->world().runUntil([] { return false; }, 2s);
        QVERIFY2(text().startsWith(after), qPrintable(text()));
    }
};

HALAB_TEST(StillTrueTest, "still_true")
#include "still_true_test.moc"
