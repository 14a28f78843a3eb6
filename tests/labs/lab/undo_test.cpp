// Tests that Undo takes back only the last move, and that a retry keeps the student's edits, on both runtimes.
// On loopback, the lab fast-forwards to the step.

#include "host/fast_forward.h"
#include "lab/student_script.h"
#include "support/real_time.h"

namespace lt = halab::test::lab;

class UndoTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << "simulated";
        QTest::newRow("loopback") << "loopback";
    }

    void takesBackOnlyTheLastMove()
    {
        QFETCH_GLOBAL(QString, runtime);
        lt::StudentRun run(lt::courseLabOptions("hole-in-the-store", runtime.toStdString()));
        for (const auto* node : {"store", "prometheus-1", "app"}) {
            QVERIFY(lt::act(*run, "kill", node));
            run.runFor(std::chrono::seconds{1});
        }
        QVERIFY(run->runner().hasFailed());
        QVERIFY(run.restartWith(&halab::lab::LessonController::undoMove));
        QCOMPARE(halab::isFastForwarding(run->world()), runtime == u"loopback"); // until the second move
        run.runFor(std::chrono::seconds{30});
        QVERIFY(!halab::isFastForwarding(run->world()));
        QCOMPARE(run.stepView(0).moves->names, "Kill (store), Kill (prometheus-1)");
        QVERIFY(!run->runner().hasFailed());
    }

    static void fastForwardsOnlyUntilTheStep_data()
    {
        QTest::addColumn<int>("step");
        QTest::newRow("warm-up") << 0;
        QTest::newRow("finished step") << 1;
    }

    static void fastForwardsOnlyUntilTheStep()
    {
        QFETCH_GLOBAL(const QString, runtime);
        QFETCH(const int, step);
        auto options = lt::courseLabOptions("silence-sync", runtime.toStdString());
        if (step > 0)
            options.resume.steps.emplace_back().id = "create";
        const auto opened = halab::lab::Session::open(options);
        QVERIFY(opened);
        auto& session = **opened;
        auto& world = session.world();
        const bool isLoopback = runtime == u"loopback";
        session.run(0, halab::lab::RunUntil::Nothing);
        const auto pausedAt = world.now();
        QVERIFY(!isLoopback || world.pace().behind > std::chrono::seconds{1}); // it starts in the past
        QCOMPARE(session.snapshot().now, pausedAt);

        session.run(2, halab::lab::RunUntil::Nothing);
        const auto isAtStep = [&] { return session.runner().isReady() && !session.isResuming(); };
        QVERIFY(world.runUntil(
            [&] { return isAtStep() || halab::isFastForwarding(world) != isLoopback; }, std::chrono::minutes{1}));
        QVERIFY(isAtStep() && !halab::isFastForwarding(world));
        QCOMPARE(session.runner().currentStep(), step);
        QCOMPARE(session.snapshot().speed, 2.0);
    }

    void retryKeepsEdits()
    {
        QFETCH_GLOBAL(QString, runtime);
        auto options = lt::courseLabOptions("one-store-for-two", runtime.toStdString());
        for (const auto* step : {"series", "quarrel"})
            options.resume.steps.emplace_back().id = step;
        lt::StudentRun run(options);
        QVERIFY(run.runUntil([&] { return !run->isResuming(); }, std::chrono::minutes{10}));
        const auto addLabel = [&](const std::string& node) {
            return run->perform({.fault = "config.set",
                                    .node = node,
                                    .otherNode = {},
                                    .file = "/etc/prometheus/prometheus.yml",
                                    .path = "global.external_labels",
                                    .text = "{replica: mine-" + node + "}"},
                halab::lab::Actor::Student);
        };
        const auto hasLabel = [&] { return run->settings("prometheus-1").files.at(0).text.contains("mine"); };
        QVERIFY(addLabel("prometheus-1"));
        QVERIFY(run.restartWith(&halab::lab::LessonController::retryStep) && hasLabel());
        QVERIFY(addLabel("prometheus-2") && lt::act(*run, "reload", "prometheus-1") &&
            lt::act(*run, "reload", "prometheus-2"));
        QVERIFY(run.runUntil([&] { return run.stepIndex() == 3; }, std::chrono::minutes{10}));
        for (int i = 0; i < 2; ++i)
            QVERIFY(run.restartWith(&halab::lab::LessonController::retryStep) && hasLabel());
        QCOMPARE(run.stepIndex(), 3);
    }
};

HALAB_REAL_TIME_TEST(UndoTest, "undo")
#include "undo_test.moc"
