// Tests that every exercise can be finished in the simulated world despite random mistakes.

#include "any_way.h"
#include "support/registry.h"

class AnyWayTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyExerciseComesToItsEnd_data()
    {
        halab::test::lab::any_way::labs([](const auto& /*lab*/) { return true; });
    }
    void everyExerciseComesToItsEnd() { halab::test::lab::any_way::playRow("simulated"); }
};

HALAB_TEST(AnyWayTest, "any_way")
#include "any_way_test.moc"
