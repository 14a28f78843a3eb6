#pragma once

// No step that needs an action passes while the student only waits, or only plays the test of a goal.

#include "host/vocabulary.h"
#include "lab/student.h"
#include "support/forked.h"
#include "support/sweep.h"

#include <algorithm>
#include <set>

namespace halab::test::lab {

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict, halab::lab::Session, halab::lab::Step;

/// Returns true if the current step is known not to pass by waiting alone. There are two such cases: a question is
/// unanswered, or the step's checks are still waiting for the command that starts them. The second case is ignored
/// if the lab has `setup` or `play` actions, because the lab might issue that command itself.
inline bool requiresStudentAction(const halab::lab::Session& session)
{
    static const std::set<std::string> commands{
        kind::nodeStopped, kind::nodeStarted, kind::nodeKilled, kind::configReloaded, kind::linkChanged};
    const auto& runner = session.runner();
    const auto* step = runner.step();
    if (!step || session.isSolving())
        return false;
    const auto isUnanswered = [&](const auto& check) {
        return check.predicate->question() && runner.judge(check.id)->verdict() == halab::lab::ExerciseVerdict::Unknown;
    };
    const auto hasBegun = [&](const auto& check) { return runner.judge(check.id)->anchor().set; };
    const auto hasPlayActions = [](const auto& labStep) { return !labStep.play.empty(); };
    const auto& exercise = session.exercise();
    return std::ranges::any_of(step->checks, isUnanswered) ||
        (step->anchor && commands.contains(step->anchor->kind) && std::ranges::none_of(step->checks, hasBegun) &&
            exercise.setup.empty() && std::ranges::none_of(exercise.steps, hasPlayActions));
}

/// Waits two minutes, or ten in a whole sweep. In a later step, one is enough if requiresStudentAction() is true.
inline void verifyWaitingPassesNothing(StudentRun& run)
{
    const Step& step = run.stepSpec();
    const int index = run.stepIndex();
    const bool needsAction = !step.solve.empty() && !step.kind.watchesPreviousStep;
    if (!needsAction && index > 0)
        return;
    verifyInFork([&] {
        run.runFor(1min);
        if (index == 0 || !requiresStudentAction(*run))
            run.runFor(isWholeSweep() ? 9min : 1min);
        QVERIFY2(index > 0 || run->runner().score() <= 10, describe(*run).constData());
        QVERIFY2(!needsAction || (!run->runner().isFinished() && run.stepIndex() == index),
            (step.id + " passed although nobody did anything\n" + describe(*run).toStdString()).c_str());
    });
}

/// The failed tests must not keep the solution from passing afterwards.
inline void verifyGoalNeedsMove(StudentRun& run)
{
    if (!run.stepSpec().challenge || run->exercise().part == halab::lab::LabPart::Long)
        return;
    verifyInFork([&] {
        for (int test = 0; test < 2 && !run.stepSpec().play.empty(); ++test) { // the first must not help the second
            QVERIFY(run->play());
            run.runFor(1s);
            QVERIFY(run.runUntil([&] { return !run->snapshot().guide.playing; }, 10min));
            QVERIFY(run.runUntil([&] { return run->runner().hasFailed(); }, 1min));
            QVERIFY(!run->runner().isFinished());
        }
        run.runFor(20s);
        QVERIFY(!run->runner().isFinished());
        QCOMPARE(run->snapshot().guide.goalMoves()->count, 0);
        QVERIFY(playSolved(*run, 30min) && run->runner().allPassed());
        const auto moves = *run->snapshot().guide.goalMoves();
        QCOMPARE(moves.count, run->exercise().goal()->challenge->fewest);
        QVERIFY(moves.wayCount == 0 || moves.foundWay >= 0);
    });
}

} // namespace halab::test::lab
