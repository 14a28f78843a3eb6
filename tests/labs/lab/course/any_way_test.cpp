// Tests that every exercise can be finished in the simulated world despite random mistakes.

#include "lab/random_mistakes.h"
#include "support/registry.h"

class AnyWayTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void finishesEveryExerciseDespiteMistakes_data() { halab::test::lab::any_way::addLabRows(); }
    void finishesEveryExerciseDespiteMistakes() { halab::test::lab::any_way::playCurrentRow("simulated"); }
};

HALAB_TEST(AnyWayTest, "any_way")
#include "any_way_test.moc"
