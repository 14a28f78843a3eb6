// Tests in the real window that a finished step holds its outcome, and how the student leaves it.
// HALAB_ALL_SCREENSHOTS=1 plays every lab, and saves each held picture.

#include "app/lab_window.h"
#include "gui/views/evidence/evidence_view.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "gui/workspace/panes/caption_strip.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/sweep.h"

#include <QDir>

#include <map>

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

    void eachFinishedStepIsHeld_data()
    {
        QTest::addColumn<QString>("name");
        for (const auto& name : halab::test::guidedLabs())
            if (name == "silence-sync" || name == "drained-together" ||
                qEnvironmentVariableIsSet("HALAB_ALL_SCREENSHOTS"))
                QTest::newRow(qPrintable(name)) << name;
    }
    void eachFinishedStepIsHeld()
    {
        QFETCH(const QString, name);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open(name);
        const auto& view = *lab.page().topology();
        const auto* lanes = lab.page().findChild<EvidenceView*>();
        const auto describeLanes = [&] { return lanes->isVisible() ? lanes->accessibleDescription() : QString(); };
        struct HeldPicture {
            lab::SnapshotPtr snapshot;
            TopologyState state;
            QString lanes;
            Time decidedAt;
        };
        std::map<int, HeldPicture> heldPictures; // by step
        while (student.snapshot()->guide.currentStep >= 0) {
            const auto index = std::size_t(student.snapshot()->guide.currentStep);
            QVERIFY2(solveNextStep(student), student.story());
            const auto step = student.snapshot()->guide.steps[index];
            if (!step.outcome || step.moves)
                continue;
            QCOMPARE(view.snapshot(), step.outcome->snapshot);
            heldPictures[int(index)] = {view.snapshot(), view.state(), describeLanes(), step.outcome->snapshot->now};
            lab.picture(QString("moment-%1-%2").arg(name).arg(index + 1));
        }
        // One wait serves all steps. picture_truth does the same for every lab, without a window.
        QVERIFY(waitFiveLabMinutes(lab, student));
        for (const auto& [index, picture] : heldPictures) {
            lab.page().guide()->reviewStep(index);
            // "Solve it" replays the run if a step's pause was missed, so the snapshot may be another object.
            QCOMPARE(view.snapshot()->now, picture.snapshot->now);
            const auto &shown = view.state(), &held = picture.state;
            QVERIFY2(shown.cards == held.cards && shown.tokens == held.tokens && shown.linkNotes == held.linkNotes &&
                    shown.highlightedNodes == held.highlightedNodes,
                qPrintable(QString("step %1").arg(index + 1)));
            QCOMPARE(describeLanes(), picture.lanes);
            QVERIFY(lab.page().findChild<StepTimelinePanel*>()->view()->shownUntil() <= picture.decidedAt);
        }
    }
};

HALAB_TEST(MomentHoldTest, "moment_hold")
#include "moment_hold_test.moc"
