// Tests the short versions of the labs on the main path: their shape, their goals, and what is stored of them.

#include "lab/loading/course.h"
#include "lab/student.h"
#include "lab/student_script.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <algorithm>

namespace lab_parts_test {

namespace lt = halab::test::lab;
using namespace halab::lab;
using namespace std::chrono_literals;

CourseTrack loadMainPath()
{
    const auto course = loadCourse(halab::makeMachineHost()->host().disk(), lt::sourceFolder() + "/labs");
    return *std::ranges::find_if(course.tracks, &CourseTrack::isMainPath);
}

/// Adds a row for each lab after the prologue. The goals of the workshop's two exercises are parts of their own.
void addLabsWithGoal()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<int>("part");
    for (const QString& name : halab::test::mainPathLabs().mid(1))
        QTest::newRow(qPrintable(name)) << name
                                        << int(halab::test::isWorkshopLab(name) ? LabPart::Goal : LabPart::Short);
}

bool reachGoal(const lt::StudentRun& run) { return lt::advanceToStep(*run, run->exercise().steps.back().id); }

bool solveToEnd(lt::StudentRun& run)
{
    if (!reachGoal(run))
        return false;
    (void)run->solveStep();
    return run.runUntil([&] { return run->runner().isFinished(); }, 30min) && run->runner().allPassed();
}

class LabPartsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void hasTwelveLabsInAboutNinetyMinutes()
    {
        const auto items = loadMainPath().days.front();
        QCOMPARE(items.size(), 13U);
        int minutes = 0;
        QStringList names;
        for (const auto& item : items) {
            minutes += item.minutes;
            names << QString::fromStdString(item.lab);
        }
        QCOMPARE(names, halab::test::mainPathLabs());
        QVERIFY2(minutes >= 80 && minutes <= 100, std::to_string(minutes).c_str());
    }

    static void labIsShortAndEndsWithGoalAndCard_data() { addLabsWithGoal(); }
    static void labIsShortAndEndsWithGoalAndCard()
    {
        QFETCH(const QString, name);
        QFETCH(const int, part);
        const lt::StudentRun run(lt::courseLabOptions({.name = name, .part = LabPart::Short}));
        const auto& exercise = run->exercise();
        QVERIFY(exercise.steps.size() <= 5 && !exercise.card.runs.empty());
        QVERIFY(
            LabPart(part) == LabPart::Goal ? exercise.otherParts.contains(LabPart::Goal) : exercise.goal() != nullptr);
        for (const auto& step : exercise.steps) // a prediction has no answer that the screen could show
            for (const auto& check : step.checks)
                QVERIFY2(
                    LabPart(part) == LabPart::Goal || step.kind.isPrediction || check.predicate->questions().empty(),
                    check.id.c_str());
    }

    static void reviewHasOtherNames_data() { addLabsWithGoal(); }
    static void reviewHasOtherNames()
    {
        QFETCH(const QString, name);
        auto options = lt::courseLabOptions({.name = name, .part = LabPart::Review});
        options.timing = "workshop";
        options.seed = std::uint64_t(name.size());
        lt::StudentRun run(options);
        QCOMPARE(run->exercise().steps.size(), 1U);
        QVERIFY(!run->exercise().node("prometheus-1") && !run->exercise().node("alertmanager-1"));
        QVERIFY(solveToEnd(run));
    }

    static void undoTakesBackOnlyTheLastMove()
    {
        lt::StudentRun run(lt::courseLabOptions({.name = "watchdog", .part = LabPart::Short}));
        QVERIFY(reachGoal(run));
        const int score = run->runner().score();
        QVERIFY(lt::act(*run, "stop", "alertmanager-1") && lt::act(*run, "kill", "alertmanager-2"));
        QVERIFY(run.restartWith(&LessonController::undoMove));
        run.runFor(2s);
        const auto snapshot = run->snapshot();
        QCOMPARE(snapshot.guide.goalMoves()->count, 1);
        QCOMPARE(snapshot.node("alertmanager-1")->state, NodeState::Stopped);
        QCOMPARE(snapshot.node("alertmanager-2")->state, NodeState::Running);
        QCOMPARE(snapshot.guide.score, score);
    }

    static void halfDoneRunContinuesInItsPart_data()
    {
        QTest::addColumn<int>("part");
        QTest::newRow("long") << int(LabPart::Long);
        QTest::newRow("short") << int(LabPart::Short);
    }
    static void halfDoneRunContinuesInItsPart()
    {
        QFETCH(const int, part);
        const lt::StudentRun first(lt::courseLabOptions({.name = "three-ways-to-leave", .part = LabPart(part)}));
        QVERIFY(lt::advanceToStep(*first, "sleep"));
        const auto saved = toJson(captureSavedRun(first->snapshot().guide, "classroom"));
        QCOMPARE(saved.contains("part"), LabPart(part) != LabPart::Long); // as release 1.6 wrote it

        auto options = lt::courseLabOptions(
            {.name = "three-ways-to-leave", .part = LabPart(part) == LabPart::Long ? LabPart::Short : LabPart::Long});
        options.resume = parseSavedRun(saved).value();
        lt::StudentRun second(options);
        QVERIFY(second.runUntil([&] { return second->runner().isReady() && !second->isResuming(); }, 10min));
        QCOMPARE(second.stepSpec().id, "sleep");
        QCOMPARE(second->runner().score(), first->runner().score());
        QVERIFY(solveToEnd(second));
    }

    static void studentWaitsForThePreparation()
    {
        const lt::StudentRun run(lt::courseLabOptions({.name = "three-ways-to-leave", .part = LabPart::Short}));
        QVERIFY(run.runUntil([&] { return run->runner().isPreparing(); }, 10min));
        QVERIFY(!lt::act(*run, "stop", "alertmanager-1"));
        QVERIFY(run.runUntil([&] { return !run->runner().isPreparing(); }, 1min));
        QVERIFY(run->snapshot().guide.obstacles.empty());
        QVERIFY(lt::act(*run, "stop", "alertmanager-1"));
        QVERIFY(run.runUntil([&] { return run.stepIndex() == 1; }, 1min));
    }
};

} // namespace lab_parts_test

using lab_parts_test::LabPartsTest;
HALAB_TEST(LabPartsTest, "lab_parts")
#include "lab_parts_test.moc"
