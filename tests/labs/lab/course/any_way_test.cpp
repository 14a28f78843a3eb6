// Tests that every exercise can be finished in the simulated world despite random mistakes.

#include "lab/random_mistakes.h"
#include "support/registry.h"
#include "support/sweep.h"

class AnyWayTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void finishesEveryExerciseDespiteMistakes_data()
    {
        halab::test::lab::any_way::addLabRows([](const auto& lab) { return halab::test::isSwept(lab.c_str()); });
    }
    void finishesEveryExerciseDespiteMistakes() { halab::test::lab::any_way::playCurrentRow("simulated"); }
};

HALAB_TEST(AnyWayTest, "any_way")
#include "any_way_test.moc"
