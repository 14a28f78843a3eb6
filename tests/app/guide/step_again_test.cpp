// Tests restarting a step in the main window after the student has made a mistake.

#include "app/lab_window.h"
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

    /// Restarting a step must be disabled until the first step has begun, because it would have no effect.
    void restartIsDisabledUntilFirstStep_data()
    {
        QTest::addColumn<bool>("details");
        QTest::addColumn<QSize>("size");
        for (const QSize size : {QSize(1440, 900), QSize(1024, 640)})
            for (const bool details : {false, true})
                QTest::addRow("%s, %d", details ? "details" : "simple", size.width()) << details << size;
    }
    void restartIsDisabledUntilFirstStep()
    {
        QFETCH(bool, details);
        QFETCH(QSize, size);
        LabWindow lab(size);
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("two-opinions"), QStringLiteral("classroom"), 10);
        lab.page().setDetails(!details); // switching the mode during startup must not affect the result
        const auto button = [&]() -> QPushButton* {
            auto* found = student.find<QPushButton>(QStringLiteral("again"));
            return found && found->isEnabled() ? found : nullptr;
        };
        bool wasEnabledEarly = false;
        int pollCount = 0;
        const auto hasBegun = [&] {
            if (++pollCount == 20)
                lab.page().setDetails(details);
            const bool hasStep = !student.step().isEmpty();
            wasEnabledEarly = wasEnabledEarly || (!hasStep && button());
            return hasStep && pollCount > 20;
        };
        QVERIFY2(student.waitFor(hasBegun), student.story());
        QVERIFY(!wasEnabledEarly);
        QVERIFY(student.waitFor(button)); // the button is enabled eventually
        const QSignalSpy restarted(&lab.window().controller(), &LabController::restarting);
        student.click(button());
        QVERIFY2(student.waitFor([&] { return !restarted.isEmpty(); }), student.story());
        QVERIFY2(student.reaches(QStringLiteral("first")), student.story());
    }

    /// A config edit in the previous step makes the current step impossible. Restarting the step reverts the edited
    /// file, but only after the student confirms.
    void restartUndoesEarlierMistake()
    {
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab;
        QSettings().remove(QStringLiteral("details"));
        Student student(lab.window());
        auto& controller = lab.window().controller();
        lab.open(QStringLiteral("build-a-pair"));
        controller.perform({.fault = "config.set",
            .node = "alertmanager-1",
            .otherNode = {},
            .file = "/etc/alertmanager/config.yml",
            .path = "route.group_wait",
            .text = "1h"});
        controller.perform({.fault = "reload", .node = "alertmanager-1", .otherNode = {}});
        controller.perform({.fault = "partition", .node = "app", .otherNode = "prometheus-2"});
        controller.answerQuestion(QStringLiteral("messages"), QStringLiteral("2"));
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

        // The previous restart replayed the run up to the step "today". Another restart must return to the current
        // step, "build", and not to "today".
        student.click(student.find(QStringLiteral("nextStep")));
        student.click(student.find(QStringLiteral("again")));
        QVERIFY(student.waitFor([&] { return restarted.size() == 2; }));
        QVERIFY(
            student.waitFor([&] { return student.step() == u"build" && !student.snapshot()->guide.isCatchingUp(); }));
        QVERIFY(student.find(QStringLiteral("step:build")) && !student.find(QStringLiteral("nextStep")));
    }
};

HALAB_TEST(StepAgainTest, "step_again")
#include "step_again_test.moc"
