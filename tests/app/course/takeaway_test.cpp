// Tests what surrounds the main path in the window: the start page, the prologue, the collection of cards, and the goal
// of a later day. main_path_test.cpp checks the card of each lab.

#include "app/course/card_texts.h"
#include "app/lab_window.h"
#include "common/progress/card_store.h"
#include "gui/learn/report/card_collection.h"
#include "gui/learn/report/takeaway_view.h"
#include "gui/shell/home_page.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"

#include <QLineEdit>

using namespace halab;
using namespace halab::app;

class TakeawayTest : public QObject {
    Q_OBJECT

    static void useShortLabs(test::LabWindow& lab)
    {
        lab.window().labOpener().setOptions({.runtime = "simulated", .part = lab::LabPart::Short});
    }

    static void leaveFinishedSteps(test::Student& student)
    {
        while (auto* next = student.find("nextStep"))
            student.click(next);
    }

    static bool solveToResult(test::Student& student)
    {
        while (!student.snapshot()->guide.finished) {
            leaveFinishedSteps(student);
            if (!student.hurryUntil([&] { return student.snapshot()->guide.mode == lab::LabMode::Student; }) ||
                !student.getsStepSolved())
                return false;
        }
        leaveFinishedSteps(student);
        return student.waitFor([&] { return student.find("takeawayCard") != nullptr; });
    }

private Q_SLOTS:
    static void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
        Theme::instance().apply(Theme::Mode::Light);
    }
    static void init()
    {
        QSettings().clear();
        QSettings().setValue("details", false);
        QSettings().setValue("showEverything", false);
        QSettings().setValue("course/way", "way-main");
    }

    static void newStudentSeesThePathAndItsPrologue()
    {
        QSettings().remove("course/way");
        MainWindow window(test::LabWindow::labs());
        QCOMPARE(window.homePage()->trackLabIds().size(), 13);
        QCOMPARE(window.homePage()->trackLabIds().first(), "why-two");
    }

    static void prologueAddsTheSecondAlertmanager()
    {
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        useShortLabs(lab);
        lab.pictures("path-start");
        lab.open("why-two");
        const auto& view = *lab.page().topology();
        for (const auto* step : {"stop", "silent", "second"}) {
            QVERIFY2(student.waitFor([&] { return student.find("cardButton") != nullptr; }), step);
            QCOMPARE(view.cardRect("alertmanager-2").isNull(), QString(step) != "second");
            lab.picture(QString("prologue-") + step);
            student.click(student.find("cardButton"));
            QVERIFY2(student.hurryUntil([&] { return student.find("nextStep") != nullptr; }), student.story());
            leaveFinishedSteps(student);
        }
        QVERIFY(student.waitFor([&] { return student.find("takeawayCard") != nullptr; }));
        QCOMPARE(test::takeawayTextsOf(*student.find("takeawayCard"), "cardResult"),
            QStringList({"no notification", "1 notification"}));
        student.click(student.find("closeCard"));
        QVERIFY(view.isVisible());
    }

    static void laterDayOffersOneGoalAgain()
    {
        const auto today = QDate::currentDate();
        lab::GuideView withGoal;
        withGoal.otherParts = {lab::LabPart::Goal};
        saveCard("silence-sync", {}, withGoal, today);
        saveCard("why-two", {}, {}, today.addDays(-9));
        QCOMPARE(chooseLabToReview({"why-two", "silence-sync"}), "");
        saveCard("watchdog", {}, withGoal, today.addDays(-1));
        saveCard("split-brain", {}, withGoal, today.addDays(-2));

        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.pictures("path-review");
        student.click(student.find("reviewGoal"));
        QVERIFY(student.hurryUntil([&] { return student.step() == "goal"; }));
        QCOMPARE(student.snapshot()->guide.labId, "split-brain");
        QVERIFY(!student.snapshot()->node("alertmanager-1") && student.snapshot()->timing == "workshop");
        QVERIFY(student.getsStepSolved());
        QCOMPARE(chooseLabToReview({"watchdog", "split-brain"}), "");
        QCOMPARE(chooseLabToReview({"watchdog", "split-brain"}, today.addDays(1)), "watchdog");
        QVERIFY(!LabProgress::load("split-brain").finished);
    }

    static void resultLeadsToTheLongVersion()
    {
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        useShortLabs(lab);
        lab.open("two-histories");
        QVERIFY2(solveToResult(student), student.story());
        student.find("finishCards")->setFocus();
        QTest::keyClick(student.find("finishCards"), Qt::Key_Space);
        auto* collection = lab.window().findChild<CardCollection*>();
        QVERIFY(collection && collection->findChildren<TakeawayView*>().size() == 1);
        collection->reject();
        QTest::keyClick(student.find("finishDeeper"), Qt::Key_Space);
        QVERIFY(student.hurryUntil([&] { return student.step() == "rate"; }));
        QVERIFY(lab.page().topology()->isVisible());
    }

    static void cardOfNodeSetsOneFlag()
    {
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("ill-pager");
        while (student.step() != "slow") {
            leaveFinishedSteps(student);
            QVERIFY2(student.getsStepSolved(), student.story());
        }
        leaveFinishedSteps(student);
        QVERIFY(student.waitFor([&] { return student.find("cardButton") != nullptr; }));
        student.click(student.find("cardButton"));
        qobject_cast<QLineEdit*>(student.find("flagValue"))->setText("7s");
        lab.pictures("card-flag");
        student.click(student.find("setFlag"));
        std::vector<std::string> flags;
        lab.window().controller().settings(
            "webhook", &lab.window(), [&](const auto& settings) { flags = settings.flags; });
        QVERIFY(student.waitFor([&] { return std::ranges::contains(flags, "--answer.delay=7s"); }));
    }
};

HALAB_TEST(TakeawayTest, "takeaway")
#include "takeaway_test.moc"
