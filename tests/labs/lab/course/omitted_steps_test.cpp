// Tests that no step of any lab passes without its command. idle_student_test.cpp covers the first steps.

#include "host/vocabulary.h"
#include "lab/solved_labs.h"
#include "support/forked.h"
#include "support/registry.h"

#include <algorithm>
#include <set>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OmittedStepsTest : public QObject {
    Q_OBJECT

    /// Returns true if the current step is known not to pass by waiting alone. There are two such cases: a question is
    /// unanswered, or the step's checks are still waiting for the command that starts them. The second case is ignored
    /// if the lab has `setup` or `play` actions, because the lab might issue that command itself.
    static bool requiresStudentAction(const halab::lab::Session& session)
    {
        namespace kind = halab::kind;
        static const std::set<std::string> commands{
            kind::nodeStopped, kind::nodeStarted, kind::nodeKilled, kind::configReloaded, kind::linkChanged};
        const auto& runner = session.runner();
        const auto* step = runner.step();
        if (!step || session.isSolving())
            return false;
        const auto isUnanswered = [&](const auto& check) {
            return check.predicate->question() &&
                runner.judge(check.id)->verdict() == halab::lab::ExerciseVerdict::Unknown;
        };
        const auto hasBegun = [&](const auto& check) { return runner.judge(check.id)->anchor().set; };
        const auto hasPlayActions = [](const auto& labStep) { return !labStep.play.empty(); };
        const auto& exercise = session.exercise();
        return std::ranges::any_of(step->checks, isUnanswered) ||
            (step->anchor && commands.contains(step->anchor->kind) && std::ranges::none_of(step->checks, hasBegun) &&
                exercise.setup.empty() && std::ranges::none_of(exercise.steps, hasPlayActions));
    }

private Q_SLOTS:
    void noStepPassesWithoutItsCommand_data() { lt::addSweptLabAndTimingRows(); }

    /// Solves the lab up to each later step that needs an action, and checks that waiting does not pass the step. Waits
    /// ten minutes, or only one minute if requiresStudentAction() is true.
    void noStepPassesWithoutItsCommand()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        const auto& runner = session->runner();
        const auto steps = session->exercise().steps;
        int solved = -1;
        for (int omitted = 1; omitted < int(steps.size()); ++omitted) {
            const auto& step = steps[std::size_t(omitted)];
            if (step.solve.empty() || step.kind.watchesPreviousStep)
                continue; // the step needs no action
            const auto hasReachedStep = [&] {
                if (runner.isReady() && runner.currentStep() > solved && runner.currentStep() < omitted &&
                    !session->isSolving()) {
                    solved = runner.currentStep();
                    (void)session->solveStep();
                }
                return runner.isReady() && runner.currentStep() >= omitted;
            };
            QVERIFY2(session->world().runUntil(hasReachedStep, 60min), lt::describe(*session).constData());
            halab::test::verifyInFork([&] {
                session->world().runUntil([] { return false; }, 1min);
                if (!requiresStudentAction(*session))
                    session->world().runUntil([] { return false; }, 9min);
                QVERIFY2(!runner.isFinished() && runner.currentStep() == omitted,
                    (step.id + " passed although nobody did anything\n" + lt::describe(*session).toStdString())
                        .c_str());
            });
        }
    }
};

HALAB_TEST(OmittedStepsTest, "omitted_steps")
#include "omitted_steps_test.moc"
