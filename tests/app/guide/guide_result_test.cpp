// Tests the guide's last page with synthetic states: when it appears, its order, the lost points and its buttons.

#include "app/guide/sample_guide.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/duration_breakdown_bar.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/learn/guide/step_card.h"
#include "support/registry.h"

#include <QCursor>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;
using namespace halab::test::guide;

class GuideResultTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void resultHasLessonsThenScoreThenOneButton()
    {
        PanelFixture window({316, 860});
        auto done = guideAtStep(4);
        done.finishText = "The two Prometheus servers share nothing.";
        window.panel.setNextExercise(QStringLiteral("Stopped, crashed, asleep"));
        window.show(done);
        QList<int> tops;
        for (const char* name : {"finishHeading", "finishScore", "finishNext", "finishHome"})
            tops << window.find<QWidget>(name)->mapTo(&window.panel, QPoint()).y();
        QVERIFY(std::ranges::is_sorted(tops));
        for (const auto* button : window.panel.findChildren<QPushButton*>())
            if (button->isVisible())
                QCOMPARE(
                    button->property("kind").toString(), button->objectName() == u"finishNext" ? "primary" : "link");
    }

    void pointsOfRepairAppearWhenItHasPassed()
    {
        auto repair = makeStep("mend", "Repair it", "repair", lab::StepState::Current, {});
        repair.earned = 30;
        StepBar bar(nullptr);
        bar.show(makeGuide({repair}, 0));
        QVERIFY(bar.findChild<QLabel*>()->text().endsWith(" 0 points"));
        repair.state = lab::StepState::Passed;
        bar.show(makeGuide({repair}, -1));
        QVERIFY(bar.findChild<QLabel*>()->text().endsWith(" 30 points"));
    }

    void resultListsLostPoints()
    {
        PanelFixture window({316, 860});
        auto done = guideAtQuestion();
        done.steps[2].state = done.steps[3].state = lab::StepState::Passed;
        done.steps[2].checks[1].verdict = done.steps[2].checks[2].verdict = lab::ExerciseVerdict::Pass;
        done.steps[2].checks[1].earned = 2;
        done.steps[2].checks[1].wrongAnswers = 1;
        done.steps[2].checks[2].earned = 10;
        done.steps[2].earned = 17;
        done.steps[3].solved = true;
        done.steps[3].title = "Does it come back?";
        done.steps[3].commands = {"Started prometheus-2."};
        done.currentStep = -1;
        done.hintCost = 5;
        done.finished = true;
        done.verdict = lab::ExerciseVerdict::Pass;
        done.score = 82;
        done.finishText = "The two Prometheus servers share nothing: each saw for itself, and the survivor told.";
        window.show(done);
        QVERIFY(!window.find<QPushButton>("finishNext"));
        window.panel.setNextExercise(QStringLiteral("Stopped, crashed, asleep"));
        QSignalSpy next(window.panel.finishCard(), &FinishCard::nextExerciseRequested);
        QVERIFY(window.find<QPushButton>("finishNext"));
        QCOMPARE(window.find<WrapLabel>("losses")->text(),
            QStringLiteral(
                "−3  Why it kept quiet: right on the second try\n−5  Does it come back? (solved by the lab)\n"
                "−5  hints"));
        const auto* predictions = window.find<QWidget>("predictions");
        QVERIFY(predictions && predictions->findChild<DurationBreakdownBar*>());
        window.saveScreenshots("finish");
        window.find<QPushButton>("finishNext")->click();
        QCOMPARE(next.size(), 1);
        Q_EMIT window.panel.stepBar()->stepClicked(3);
        window.saveScreenshots("done-by-the-lab");
    }

    /// A finished step stays on screen until the student continues, even if later steps pass
    /// meanwhile.
    void defersResultUntilStepsAreRead()
    {
        PanelFixture window;
        window.show(guideAtStep(1));
        window.show(guideAtStep(2));
        window.show(guideAtStep(4));
        QVERIFY(window.find<StepCard>("step:stop") && !window.find<QPushButton>("finishHome"));
        auto* next = window.find<QPushButton>("nextStep");
        QVERIFY(next);
        for (const char* step : {"step:one", "step:back"}) {
            QCOMPARE(next->text(), QStringLiteral("Next step"));
            next->click();
            QVERIFY(window.find<StepCard>(step) && !window.find<QPushButton>("finishHome"));
        }
        QCOMPARE(next->text(), QStringLiteral("Show the result"));
        next->click();
        QTRY_VERIFY_WITH_TIMEOUT(window.find<QPushButton>("finishHome"), test::waitTimeoutMs);
        QVERIFY(!window.find<StepCard>("step:back") && !next->isVisible());
    }

    void whatIfButtonKeepsHeightAfterThemeChange()
    {
        PanelFixture window({316, 860});
        auto done = guideAtStep(4);
        done.forks = {{.title = "The first Alertmanager crashes before it sends the notification", .description = {}}};
        window.show(done);
        auto* fork = window.find<QPushButton>("fork:0");
        QVERIFY(fork);
        const auto hasFullHeight = [&] { return fork->height() >= fork->sizeHint().height(); };
        QTRY_VERIFY_WITH_TIMEOUT(hasFullHeight(), test::waitTimeoutMs);
        Theme::instance().apply(Theme::Mode::Dark);
        test::waitForStableLayout();
        QVERIFY(hasFullHeight());
        Theme::instance().apply(Theme::Mode::Light);
    }

    /// The "next exercise" button ignores clicks for a moment if it appears under the pointer. That can happen just
    /// after the student has clicked an answer.
    void resultIgnoresClickRightAfterAppearing()
    {
        PanelFixture window({316, 860});
        window.panel.setNextExercise(QStringLiteral("Stopped, crashed, asleep"));
        window.show(guideAtStep(4));
        auto* next = window.find<QPushButton>("finishNext");
        QVERIFY(next);
        QWidget* result = next->parentWidget()->parentWidget();
        QCursor::setPos(next->mapToGlobal(next->rect().center()));
        result->hide();
        result->show();
        QSignalSpy nextSpy(window.panel.finishCard(), &FinishCard::nextExerciseRequested);
        QTest::mouseClick(next, Qt::LeftButton);
        QCOMPARE(nextSpy.size(), 0);
        const auto clickIsAccepted = [&] {
            QTest::mouseClick(next, Qt::LeftButton);
            return !nextSpy.isEmpty();
        };
        QVERIFY(test::waitFor(clickIsAccepted));
    }
};

HALAB_TEST(GuideResultTest, "guide_result")
#include "guide_result_test.moc"
