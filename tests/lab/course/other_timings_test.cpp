// Tests that every lab passes with its own solutions in each timing that every_lab_test.cpp leaves out.

#include "lab/solved_labs.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OtherTimingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void passesWithOwnSolution_data() { lt::addLabAndTimingRows(lt::Timings::Others); }

    static void passesWithOwnSolution()
    {
        QFETCH(const QString, lab);
        QFETCH(const QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        lt::verifySolutionPasses(*session, 60min);
        lt::verifyPredictionsAreRight(session->snapshot().guide);
    }
};

HALAB_TEST(OtherTimingsTest, "other_timings")
#include "other_timings_test.moc"
