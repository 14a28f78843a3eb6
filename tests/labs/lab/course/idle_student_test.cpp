// Tests that a student who is idle for ten minutes earns at most 10 points in any lab, and does not pass a first step
// that needs an action.

#include "lab/solved_labs.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class IdleStudentTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void idleStudentEarnsAlmostNoPoints_data() { lt::addSweptLabAndTimingRows(); }
    void idleStudentEarnsAlmostNoPoints()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        const auto& runner = session->runner();
        QVERIFY2(
            session->world().runUntil([&] { return runner.isReady(); }, 60min), lt::describe(*session).constData());
        session->world().runUntil([] { return false; }, 10min);
        QVERIFY2(runner.score() <= 10, lt::describe(*session).constData());
        const auto& firstStep = session->exercise().steps.front();
        const bool needsNoAction = firstStep.solve.empty() || firstStep.kind.watchesPreviousStep;
        QVERIFY2(
            needsNoAction || (!runner.isFinished() && runner.currentStep() == 0), lt::describe(*session).constData());
    }
};

HALAB_TEST(IdleStudentTest, "idle_student")
#include "idle_student_test.moc"
