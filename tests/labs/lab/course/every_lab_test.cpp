// Solves the long version of every lab in simulation, with the classroom timing. main_path_test.cpp has the short
// versions, other_timings_test.cpp the remaining timings, and every_lab_loopback_test.cpp real sockets.

#include "lab/loading/theory.h"
#include "lab/rules/near_misses.h"
#include "lab/rules/solved_run.h"
#include "lab/student_script.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

class EveryLabTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void passesWithOwnSolution_data() { halab::test::addGuidedLabRows(); }
    static void passesWithOwnSolution()
    {
        const QString name = QTest::currentDataTag();
        lt::SolvedRun solved(lt::courseLabOptions(name));
        // If these are equal, a group that only the second Alertmanager still has can notify at the same instant as the
        // first one's new group. Over real sockets, both then send.
        const auto intervals = halab::lab::intervalsOf(solved.session().exercise());
        const bool ignoresDuplicates = name == u"past-the-silence" || name == u"quiet-upgrade";
        QVERIFY(intervals.groupWait != intervals.peerTimeout || ignoresDuplicates);
        solved.play([&](lt::StudentRun& run) {
            if (halab::test::isWorkshopLab(name))
                lt::verifyNearMisses(run);
        });
    }
};

HALAB_TEST(EveryLabTest, "every_lab")
#include "every_lab_test.moc"
