// A step begins when it is shown, and what the guide has said goes when it no longer holds.

#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class StillTrueTest : public QObject {
    Q_OBJECT

    /// The small lab with a third step that has this check, between its two.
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
