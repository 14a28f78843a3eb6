// Solves each lab of the main path once in the real window, as students get it. Checks each step at the sizes of small
// laptops, the picture that a finished step holds, and the card at the end. A whole sweep adds the long version of
// every lab, and two more sizes. HALAB_ALL_SCREENSHOTS=1 saves each step and each held picture.

#include "app/course/card_texts.h"
#include "app/guide/stage_inspector.h"
#include "common/progress/card_store.h"
#include "gui/learn/report/card_collection.h"
#include "gui/learn/report/takeaway_view.h"
#include "gui/views/evidence/evidence_view.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/sweep.h"

#include <QRegularExpression>

#include <map>

using namespace halab;
using namespace halab::app;

class MainPathWindowTest : public QObject {
    Q_OBJECT

    /// What a finished step shows.
    struct HeldPicture {
        Time at;
        TopologyState state;
        QString lanes;
    };

    /// Regular expressions for the results on a lab's card, and a part of the repair that it shows.
    struct ExpectedCard {
        QStringList results;
        QString repair = {};
    };

    static std::map<QString, ExpectedCard> expectedCards()
    {
        const QString none = "no notification", one = "1 notification", two = "2 notifications";
        return {{"why-two", {{none, one}}}, {"silence-sync", {{none, one}}},
            {"lose-one-prometheus", {{one, "0 firing, 1 resolved"}}}, {"three-ways-to-leave", {{one, one}, "=1s"}},
            {"page-twice", {{two}, "Cut"}}, {"tell-every-one", {{one, one}, "alertmanager-2:9093"}},
            {"one-label-too-many", {{two, one}, "labeldrop"}}, {"watchdog", {{"\\d+ firing, 1 resolved", none}}},
            {"lose-an-alert", {{none}}}, {"split-brain", {{two, one}, "Stop"}},
            {"two-histories", {{"", ""}, "Restart"}}, {"false-all-clear", {{"1 firing, 1 resolved", none}, "Start"}},
            {"build-a-pair", {{"2 firing, 2 resolved", one}, "cluster.peer"}}};
    }

    static void saveIfAsked(test::LabWindow& lab, const QString& name, bool hasFailed = false)
    {
        if (hasFailed || qEnvironmentVariableIsSet("HALAB_ALL_SCREENSHOTS"))
            lab.picture(name);
    }

    static void leaveFinishedSteps(test::Student& student)
    {
        while (auto* next = student.find("nextStep"))
            student.click(next);
    }

    /// Pauses the lab with its current step in the guide. Time alone may finish a step before the pause begins.
    static bool pauseAtCurrentStep(test::Student& student)
    {
        auto& controller = student.window().controller();
        do {
            controller.setPaused(false);
            leaveFinishedSteps(student);
            if (!student.hurryUntil([&] { return student.snapshot()->guide.mode == lab::LabMode::Student; }))
                return false;
            student.rest();
            controller.setPaused(true);
            student.rest();
        } while (student.find("nextStep"));
        return true;
    }

    static HeldPicture captureHeldPicture(test::LabWindow& lab)
    {
        const auto& view = *lab.page().topology();
        const auto* lanes = lab.page().findChild<EvidenceView*>();
        return {view.snapshot()->now, view.state(), lanes->isVisible() ? lanes->accessibleDescription() : QString()};
    }

    static void verifyHeldPictures(test::LabWindow& lab, const std::map<int, HeldPicture>& pictures)
    {
        for (const auto& [index, held] : pictures) {
            lab.page().guide()->reviewStep(index);
            const HeldPicture shown = captureHeldPicture(lab);
            QCOMPARE(shown.at, held.at);
            QVERIFY2(shown.state.cards == held.state.cards && shown.state.tokens == held.state.tokens &&
                    shown.state.linkNotes == held.state.linkNotes &&
                    shown.state.highlightedNodes == held.state.highlightedNodes,
                qPrintable(QString("step %1").arg(index + 1)));
            QCOMPARE(shown.lanes, held.lanes);
            QVERIFY(lab.page().findChild<StepTimelinePanel*>()->view()->shownUntil() <= held.at);
        }
    }

    static void verifyCard(test::LabWindow& lab, const QString& name)
    {
        test::Student student(lab.window());
        QVERIFY2(student.waitFor([&] { return student.find("takeawayCard") != nullptr; }), student.story());
        lab.pictures("card-" + name);
        const auto* card = student.find("takeawayCard");
        const ExpectedCard expected = expectedCards().at(name);
        const QString results = test::takeawayTextsOf(*card, "cardResult").join(u';');
        const QRegularExpression pattern(QRegularExpression::anchoredPattern(expected.results.join(u';')));
        QVERIFY2(results.contains(pattern), qPrintable(results));
        const auto texts = test::takeawayTextsOf(*card);
        QVERIFY(texts.join(u'\n').contains(expected.repair));
        QVERIFY(name != "three-ways-to-leave" || texts.filter(QRegularExpression(", (11|9).s after")).size() == 2);

        const auto stored = loadCards({name});
        QCOMPARE(stored.size(), 1U);
        QCOMPARE(test::takeawayTextsOf(TakeawayView(stored.front(), texts.first(), nullptr)), texts);
        QVERIFY(renderCardsAsPdf(stored).startsWith("%PDF"));
    }

private Q_SLOTS:
    static void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
        QSettings().setValue("details", false);
    }

    static void showsEveryStep_data() { test::addSweptLabRows(); }
    static void showsEveryStep()
    {
        QFETCH(const test::LabVersion, version);
        const auto folder = version.folder().toStdString();
        const auto exercise =
            loadExercise(makeMachineHost()->host().disk(), folder, "classroom", 0, version.part).value();
        // A browser leaves 650 pixels of 768, and 600 of 720.
        const QSize laptop{1366, 768};
        auto sizes = test::isWholeSweep() ? QList<QSize>{{1366, 650}, {1280, 720}} : QList<QSize>();
        sizes << QSize(1280, 600) << laptop;
        test::LabWindow lab(laptop);
        test::Student student(lab.window());
        auto& controller = lab.window().controller();
        lab.window().labOpener().setOptions({.runtime = "simulated", .part = version.part});
        lab.open(version.name);
        QStringList problems;
        std::map<int, HeldPicture> heldPictures; // by step
        while (student.snapshot()->guide.currentStep >= 0 && !QTest::currentTestFailed()) {
            QVERIFY2(pauseAtCurrentStep(student), student.story());
            const auto snapshot = student.snapshot();
            if (snapshot->guide.currentStep < 0) // time alone has finished the last step
                break;
            const auto index = std::size_t(snapshot->guide.currentStep);
            const auto stepTag = QString("%1-%2-%3").arg(version.name, labPartName(version.part).data()).arg(index + 1);
            for (const auto& size : std::as_const(sizes)) {
                lab.window().resize(size);
                const auto tag = stepTag + QString("-%1x%2").arg(size.width()).arg(size.height());
                const auto found =
                    test::StageInspector(lab, exercise.steps[index], snapshot->guide.steps[index]).findProblems();
                saveIfAsked(lab, "stage-" + tag, !found.isEmpty());
                for (const auto& problem : found)
                    problems << tag + ": " + problem;
            }
            controller.setPaused(false);
            QVERIFY2(student.snapshot()->guide.currentStep != int(index) || student.getsStepSolved(), student.story());
            if (const auto step = student.snapshot()->guide.steps[index]; step.outcome && !step.moves) {
                QCOMPARE(lab.page().topology()->snapshot(), step.outcome->snapshot);
                heldPictures[int(index)] = captureHeldPicture(lab);
                saveIfAsked(lab, "moment-" + stepTag);
            }
            leaveFinishedSteps(student);
        }
        problems.removeDuplicates();
        QVERIFY2(problems.isEmpty(), qPrintable('\n' + problems.join('\n')));
        if (version.part == lab::LabPart::Short)
            verifyCard(lab, version.name);
        verifyHeldPictures(lab, heldPictures);
    }
};

HALAB_TEST(MainPathWindowTest, "main_path")
#include "main_path_test.moc"
