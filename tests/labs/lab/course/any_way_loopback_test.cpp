// Tests that selected exercises can be finished on real sockets despite random mistakes. HALAB_LABS=all tests every
// exercise.

#include "lab/random_mistakes.h"
#include "support/real_time.h"

class AnyWayLoopbackTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void finishesExerciseDespiteMistakes_data()
    {
        const QList<halab::test::LabVersion> sample{{"silence-sync"}, {"half-a-reload"}};
        halab::test::lab::any_way::addLabRows(qgetenv("HALAB_LABS") == "all" ? halab::test::sweptVersions() : sample);
    }
    void finishesExerciseDespiteMistakes() { halab::test::lab::any_way::playCurrentRow("loopback"); }
};

HALAB_REAL_TIME_TEST(AnyWayLoopbackTest, "any_way_loopback")
#include "any_way_loopback_test.moc"
