// Tests the main path in the window: the start page, the card at the end of a lab, and the goal of a later day.
// HALAB_ALL_SCREENSHOTS=1 plays every lab of the path, and saves its card.

#include "app/lab_window.h"
#include "base/text.h"
#include "common/demo/demo_player.h"
#include "common/progress/card_store.h"
#include "gui/learn/report/card_collection.h"
#include "gui/learn/report/takeaway_view.h"
#include "gui/shell/home_page.h"
#include "lab/runner/runner.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"

#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>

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

    static QStringList textsOf(const QWidget& card, const QString& name = {})
    {
        QStringList out;
        for (const auto* label : card.findChildren<QLabel*>(name))
            out << (name.isEmpty() ? label->text() : label->text().remove(QRegularExpression(", .* after the alert")));
        return out;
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
        QCOMPARE(
            textsOf(*student.find("takeawayCard"), "cardResult"), QStringList({"no notification", "1 notification"}));
        student.click(student.find("closeCard"));
        QVERIFY(view.isVisible());
    }

    static void labEndsWithItsCard_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QStringList>("results");
        QTest::addColumn<QString>("repair");
        const auto row = [](const char* name, const QStringList& results, const char* repair = "") {
            QTest::newRow(name) << name << results << repair;
        };
        const QString none = "no notification", one = "1 notification", two = "2 notifications";
        row("one-label-too-many", {two, one}, "labeldrop");
        row("silence-sync", {none, one});
        row("three-ways-to-leave", {one, one}, "=1s");
        if (!qEnvironmentVariableIsSet("HALAB_ALL_SCREENSHOTS"))
            return;
        row("lose-one-prometheus", {one, "0 firing, 1 resolved"});
        row("page-twice", {two}, "Cut");
        row("tell-every-one", {one, one}, "alertmanager-2:9093");
        row("lose-an-alert", {none});
        row("split-brain", {two, one}, "Stop");
        row("two-histories", {"", ""}, "Restart");
        row("false-all-clear", {"1 firing, 1 resolved", none}, "Start");
        row("build-a-pair", {"2 firing, 2 resolved", one}, "cluster.peer");
    }
    static void labEndsWithItsCard()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, repair);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        useShortLabs(lab);
        lab.open(name);
        QVERIFY2(solveToResult(student), student.story());
        lab.pictures("card-" + name);
        const auto* card = student.find("takeawayCard");
        QTEST(textsOf(*card, "cardResult"), "results");
        QVERIFY(textsOf(*card).join(u'\n').contains(repair));

        QVERIFY(
            name != "three-ways-to-leave" || textsOf(*card).filter(QRegularExpression(", (11|9).s after")).size() == 2);

        const auto stored = loadCards({name});
        QCOMPARE(stored.size(), 1U);
        const TakeawayView copy(stored.front(), textsOf(*card).first(), nullptr);
        QCOMPARE(textsOf(copy), textsOf(*card));
        QVERIFY(renderCardsAsPdf(stored).startsWith("%PDF"));
    }

    static void demoShowsEverySceneOfPreparedSteps_data()
    {
        QTest::addColumn<QString>("name");
        for (const auto* name : {"three-ways-to-leave", "split-brain", "false-all-clear", "watchdog"})
            QTest::newRow(name) << name;
    }
    static void demoShowsEverySceneOfPreparedSteps()
    {
        QFETCH(const QString, name);
        DemoPlayer player({.onScene = [](const PlayedScene&) {}});
        QVERIFY(player.open({.labFolder = (test::LabWindow::labs() + u'/' + name).toStdString(),
            .runtime = "simulated",
            .timing = "classroom",
            .part = lab::LabPart::Short}));
        while (player.advance()) { }
        QVERIFY(player.session().runner().isFinished() && player.session().runner().allPassed());
        QCOMPARE(joined(player.findMissedScenes()), std::string());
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
