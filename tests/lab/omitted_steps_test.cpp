// In no lab does a step pass whose deed was not done, and a student who does nothing earns next to nothing.

#include "solved.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OmittedStepsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noStepPassesWithoutItsDeed_data() { lt::labsAndTimings(); }

    /// Solves all steps before each one that has a solution, and then does nothing.
    void noStepPassesWithoutItsDeed()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), timing.toStdString());
        QVERIFY(exercise);
        for (int omitted = 0; omitted < int(exercise->steps.size()); ++omitted) {
            const auto& step = exercise->steps[std::size_t(omitted)];
            const bool onlyWatches = step.solve.empty() || step.kind == "observe";
            if (onlyWatches && omitted > 0)
                continue;
            const auto session = lt::openSimulated(lab, timing);
            QVERIFY(session);
            const auto& runner = session->runner();
            int solved = -1;
            const auto isThere = [&] {
                if (runner.isReady() && runner.currentStep() > solved && runner.currentStep() < omitted &&
                    !session->isSolving()) {
                    solved = runner.currentStep();
                    (void)session->solveStep();
                }
                return runner.isReady() && runner.currentStep() >= omitted;
            };
            QVERIFY2(session->world().runUntil(isThere, 60min), lt::describe(*session).constData());
            session->world().runUntil([] { return false; }, 10min);
            if (omitted == 0)
                QVERIFY2(runner.score() <= 10, lt::describe(*session).constData());
            if (onlyWatches)
                continue;
            QVERIFY2(!runner.isFinished() && runner.currentStep() == omitted,
                (step.id + " passed although nobody did anything\n" + lt::describe(*session).toStdString()).c_str());
        }
    }
};

HALAB_TEST(OmittedStepsTest, "omitted_steps")
#include "omitted_steps_test.moc"
