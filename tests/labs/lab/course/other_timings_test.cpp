// Tests that every lab passes with its own solutions in each timing that every_lab_test.cpp leaves out.

#include "lab/loading/theory.h"
#include "lab/solved_labs.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OtherTimingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void passesWithOwnSolution_data() { lt::addSweptLabAndTimingRows(lt::Timings::Others); }

    static void passesWithOwnSolution()
    {
        QFETCH(const QString, lab);
        QFETCH(const QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        lt::verifySolutionPasses(*session, 60min);
        lt::verifyPredictionsAreRight(session->snapshot().guide);
    }

    static void peerTimeoutDiffersFromGroupWait_data() { lt::addLabAndTimingRows(); }

    /// If they are equal, a group that only the second Alertmanager still has can notify at the same instant as the
    /// first one's new group. Over real sockets, both then send.
    static void peerTimeoutDiffersFromGroupWait()
    {
        QFETCH(const QString, lab);
        QFETCH(const QString, timing);
        const auto session = lt::openSimulated(lab, timing);
        QVERIFY(session);
        const auto intervals = halab::lab::intervalsOf(session->exercise());
        const bool ignoresDuplicates = lab.endsWith("past-the-silence") || lab.endsWith("quiet-upgrade");
        QVERIFY(intervals.groupWait != intervals.peerTimeout || ignoresDuplicates);
    }
};

HALAB_TEST(OtherTimingsTest, "other_timings")
#include "other_timings_test.moc"
