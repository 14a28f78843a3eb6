// Tests that every lab found in labs/ passes all checks with its own solutions, in each of its timings, in the
// simulated world. every_lab_loopback_test.cpp covers real sockets.

#include "solved_labs.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class EveryLabTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void passesWithOwnSolution_data() { lt::addLabAndTimingRows(true); }

    void passesWithOwnSolution()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        lt::verifySolutionPasses(*session, 60min);
        const auto guide = session->snapshot().guide;
        for (const auto& step : guide.steps) { // the predictions of “Solve it” must be correct
            for (const auto& check : step.checks)
                for (const auto& question : check.questions)
                    if (!question.isTime && !question.actualAnswer.empty())
                        QCOMPARE(question.answer, question.actualAnswer);
        }
    }
};

HALAB_TEST(EveryLabTest, "every_lab")
#include "every_lab_test.moc"
