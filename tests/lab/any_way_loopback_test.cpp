// Tests that selected exercises can be finished on real sockets despite random mistakes. HALAB_LABS=all tests every
// exercise.

#include "any_way.h"
#include "support/real_time.h"

class AnyWayLoopbackTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theExerciseComesToItsEnd_data()
    {
        const bool all = qEnvironmentVariable("HALAB_LABS") == u"all";
        halab::test::lab::any_way::labs(
            [all](const auto& lab) { return all || lab == "silence-sync" || lab == "half-a-reload"; });
    }
    void theExerciseComesToItsEnd() { halab::test::lab::any_way::playRow("loopback"); }
};

HALAB_REAL_TIME_TEST(AnyWayLoopbackTest, "any_way_loopback")
#include "any_way_loopback_test.moc"
