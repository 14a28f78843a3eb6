// A student who has gone a wrong way begins the step again in the real window, or has the lab solve it.

#include "app/lab_window.h"
#include "classroom/class_desk.h"
#include "classroom/class_seat.h"
#include "runs/branching.h"
#include "support/registry.h"

#include <QLabel>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class StepAgainTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    /// Before there is a step it would do nothing.
    void itWaitsForTheFirstStep_data()
    {
        QTest::addColumn<bool>("details");
        QTest::addColumn<QSize>("size");
        for (const QSize size : {QSize(1440, 900), QSize(1024, 640)})
            for (const bool details : {false, true})
                QTest::addRow("%s, %d", details ? "details" : "calm", size.width()) << details << size;
    }
    void itWaitsForTheFirstStep()
    {
        QFETCH(bool, details);
        QFETCH(QSize, size);
        LabWindow lab(size);
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("two-opinions"), QStringLiteral("classroom"), 10);
        lab.page().setDetails(!details); // whoever switches meanwhile finds it as if it had always been so
        const auto button = [&]() -> QPushButton* {
            auto* found = student.find<QPushButton>(QStringLiteral("again"));
            return found && found->isEnabled() ? found : nullptr;
        };
        bool isEarly = false;
        int looks = 0;
        const auto hasBegun = [&] {
            if (++looks == 20)
                lab.page().setDetails(details);
            const bool isThere = !student.step().isEmpty();
            isEarly = isEarly || (!isThere && button());
            return isThere && looks > 20;
        };
        QVERIFY2(student.waitFor(hasBegun, 60'000), student.story());
        QVERIFY(!isEarly);
        QVERIFY(student.waitFor(button, 3000)); // not for good
        const QSignalSpy restarted(&lab.window().controller(), &LabController::restarting);
        student.click(button());
        QVERIFY2(student.waitFor([&] { return !restarted.isEmpty(); }), student.story());
        QVERIFY2(student.reaches(QStringLiteral("first")), student.story());
    }

    /// The file of the step before makes this one impossible. The student is asked before it is replaced.
    void anEarlierMistakeIsTakenBack()
    {
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab;
        QSettings().remove(QStringLiteral("details"));
        Student student(lab.window());
        auto& controller = lab.window().controller();
        lab.openSimulated(QStringLiteral("build-a-pair"));
        controller.perform({.fault = "config.set",
            .node = "alertmanager-1",
            .other = {},
            .file = "/etc/alertmanager/config.yml",
            .path = "route.group_wait",
            .text = "1h"});
        controller.perform({.fault = "reload", .node = "alertmanager-1", .other = {}});
        controller.perform({.fault = "partition", .node = "app", .other = "prometheus-2"});
        controller.answer(QStringLiteral("messages"), QStringLiteral("2"));
        QVERIFY2(student.reaches(QStringLiteral("today")), student.story());
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("cureLink")) != nullptr; }));
        lab.pictures(QStringLiteral("step-again-leftover"));
        const int score = student.snapshot()->guide.score;

        const QSignalSpy restarted(&controller, &LabController::restarting);
        const auto answer = [&](QMessageBox::ButtonRole role) {
            student.click(student.find(QStringLiteral("again")));
            QMessageBox* question = nullptr;
            QVERIFY(student.waitFor([&] { return (question = lab.window().findChild<QMessageBox*>()) != nullptr; }));
            test::saveScreenshot(*question, QStringLiteral("step-again-question"));
            for (auto* button : question->buttons())
                if (question->buttonRole(button) == role)
                    student.click(button);
            QVERIFY(student.waitFor([&] { return !lab.window().findChild<QMessageBox*>(); }));
        };
        answer(QMessageBox::RejectRole);
        QVERIFY(restarted.isEmpty() && student.find(QStringLiteral("cureLink")));
        answer(QMessageBox::AcceptRole);
        QVERIFY(student.waitFor([&] { return student.find<QLabel>(QStringLiteral("message")) != nullptr; }));
        QVERIFY2(student.reaches(QStringLiteral("today")), student.story());
        QCOMPARE(student.snapshot()->guide.score, score);
        QVERIFY(student.snapshot()->guide.obstacles.empty());
        lab.pictures(QStringLiteral("step-again-replayed"));
        controller.setSpeed(20);
        controller.play();
        QVERIFY2(student.reaches(QStringLiteral("build")), student.story());

        // This run began with a replay. It comes back to its own step, not to the one that was replayed to.
        student.click(student.find(QStringLiteral("nextStep")));
        student.click(student.find(QStringLiteral("again")));
        QVERIFY(student.waitFor([&] { return restarted.size() == 2; }));
        QVERIFY(student.waitFor([&] { return student.step() == u"build" && student.snapshot()->guide.resuming == 0; }));
        QVERIFY(student.find(QStringLiteral("step:build")) && !student.find(QStringLiteral("nextStep")));
    }

    void itIsAsItWas_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << QStringLiteral("simulated");
        QTest::newRow("loopback") << QStringLiteral("loopback");
    }

    /// And the teacher sees the points of the finished steps all the time.
    void itIsAsItWas()
    {
        QFETCH(QString, runtime);
        ClassDesk desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {}));
        LabWindow lab;
        Student student(lab.window());
        auto& controller = lab.window().controller();
        ClassSeat seat(controller);
        lab::SessionOptions options;
        options.runtime = runtime.toStdString();
        lab.window().labs().setOptions(options);
        lab.window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"), 10);
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        controller.answer(QStringLiteral("notifications"), QStringLiteral("2"));
        controller.answer(QStringLiteral("seconds"), QStringLiteral("3"));
        QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
        const int score = student.snapshot()->guide.score;
        QVERIFY(score > 0);
        seat.join({.host = "127.0.0.1", .port = desk.address().port}, QStringLiteral("Anna"));
        const auto pointsInClass = [&] {
            const auto& seats = desk.roster().seats();
            return seats.empty() ? -1 : seats.begin()->second.progress.points;
        };
        QVERIFY(student.waitFor([&] { return pointsInClass() == score; }));

        const auto stateOf = [&](const std::string& node) {
            const auto snapshot = student.snapshot();
            if (!snapshot)
                return lab::NodeState::Failed;
            const auto found = std::ranges::find(snapshot->nodes, node, &lab::NodeView::name);
            return found == snapshot->nodes.end() ? lab::NodeState::Failed : found->state;
        };
        const auto stop = [&] {
            controller.perform({.fault = "stop", .node = "alertmanager-1", .other = {}});
            QVERIFY2(
                student.waitFor([&] { return stateOf("alertmanager-1") == lab::NodeState::Stopped; }), student.story());
        };
        bool hasLostPoints = false;
        const auto isBack = [&] {
            hasLostPoints = hasLostPoints || pointsInClass() != score;
            return student.step() == u"stop" && student.snapshot()->guide.resuming == 0 &&
                stateOf("alertmanager-1") == lab::NodeState::Running;
        };
        stop();
        controller.setPaused(true); // whoever stops to think goes on with a click
        controller.tryStepAgain();
        QVERIFY2(student.waitFor(isBack, 60'000), student.story());
        QVERIFY(!hasLostPoints);
        QCOMPARE(student.snapshot()->guide.score, score);
        QVERIFY(!controller.isPaused());
        QCOMPARE(lab.page().branching()->runs().count(), 1);
        const auto now = student.snapshot()->now;
        QVERIFY(student.waitFor([&] { return student.snapshot()->now > now + std::chrono::seconds{1}; }));
        lab.pictures(QStringLiteral("step-again-") + runtime);

        stop();
        controller.solveStep();
        QVERIFY2(student.reaches(QStringLiteral("one"), 90'000), student.story());
        QCOMPARE(stateOf("alertmanager-1"), lab::NodeState::Running);
        QVERIFY(student.snapshot()->guide.steps[1].solved);
        QCOMPARE(student.snapshot()->guide.steps[1].earned, 0);
        seat.leave();
    }
};

HALAB_TEST(StepAgainTest, "step_again")
#include "step_again_test.moc"
