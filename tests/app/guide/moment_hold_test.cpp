// Tests in the real window that a finished step holds its outcome, and how the student leaves it.

#include "app/lab_window.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "gui/workspace/panes/caption_strip.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class MomentHoldTest : public QObject {
    Q_OBJECT

    /// Leaves the finished step, and has the lab solve the next one.
    static bool solveNextStep(test::Student& student)
    {
        while (auto* next = student.find("nextStep"))
            student.click(next);
        return student.getsStepSolved();
    }

    static bool waitFiveLabMinutes(test::LabWindow& lab, test::Student& student)
    {
        const Time end = student.snapshot()->now + 5min;
        lab.window().controller().setSpeed(50);
        const bool hasWaited = student.waitFor([&] { return student.snapshot()->now > end; });
        lab.window().controller().setSpeed(1);
        return hasWaited;
    }

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
        QSettings().setValue("details", false);
    }

    void pictureStaysWhileTheLabRunsOn()
    {
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("tell-every-one");
        QVERIFY(solveNextStep(student));
        QVERIFY(!student.find("showPresent")); // a prediction has no moment
        QVERIFY(solveNextStep(student));
        const auto& view = *lab.page().topology();
        const auto countHolders = [&] {
            return view.state().tokens.at("alertmanager-1").size() + view.state().tokens.at("alertmanager-2").size();
        };
        const Time held = view.snapshot()->now, passed = student.snapshot()->now;
        QVERIFY(waitFiveLabMinutes(lab, student));
        QCOMPARE(view.snapshot()->now, held);
        QCOMPARE(countHolders(), 1U);
        QVERIFY(view.state().highlightedNodes.contains("balancer"));
        QVERIFY(lab.page().findChild<StepTimelinePanel*>()->view()->shownUntil() <= passed);
        const auto* banner = lab.page().findChild<CaptionStrip*>();
        QVERIFY2(banner->sentence().contains(QRegularExpression("when this step passed, at [0-9:.]+")),
            qPrintable(banner->sentence()));
        lab.pictures("moment-held");

        student.click(student.find("showPresent"));
        QVERIFY(view.snapshot()->now > passed + 5min && view.state().highlightedNodes.empty());
        QCOMPARE(countHolders(), 2U);

        QVERIFY(solveNextStep(student)); // a question rests on no event
        QVERIFY(!student.find("showPresent") && view.snapshot()->now > passed + 5min);

        QVERIFY(solveNextStep(student));
        QVERIFY(student.find("showPresent"));
        const Time heldAgain = view.snapshot()->now;
        lab.window().controller().perform({.fault = "stop", .node = "webhook", .otherNode = {}});
        QVERIFY(student.waitFor([&] { return view.snapshot()->now > heldAgain; }));
    }

    static void stepThatIsJudgedOnCopyShowsTheCopy()
    {
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("split-brain");
        while (student.snapshot()->guide.currentStep >= 0)
            QVERIFY2(solveNextStep(student), student.story());
        lab.page().guide()->reviewStep(int(student.snapshot()->guide.steps.size()) - 1);
        const auto& view = *lab.page().topology();
        const auto showsCopy = [&] { return !view.cardRect("alertmanager-3").isNull(); };
        QVERIFY(student.waitFor(showsCopy));
        QCOMPARE(view.state().cards.at("webhook").phone->firingCount, 3);
        QVERIFY(lab.page().findChild<CaptionStrip*>()->sentence().contains("copy of your cluster, in the drill “All"));
        const auto timelines = lab.page().findChild<StepTimelinePanel*>()->findChildren<StepTimelineView*>();
        QVERIFY(timelines.size() == 2 && !timelines.first()->isVisible() && !view.offersWhy());
        QCOMPARE(timelines.last()->shownUntil(), view.snapshot()->now);
        lab.pictures("moment-of-copy");
        student.click(student.find("showPresent"));
        QVERIFY(!showsCopy());
    }
};

HALAB_TEST(MomentHoldTest, "moment_hold")
#include "moment_hold_test.moc"
