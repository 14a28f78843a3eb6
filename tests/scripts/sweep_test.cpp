// Tests which labs a sweep takes.

#include "support/registry.h"
#include "support/sweep.h"

using namespace halab::test;

class SweepTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void tableSampleHasEveryThirdCase()
    {
        const auto listSample = [] { return std::ranges::to<QList<int>>(sampleOf(QList{1, 2, 3, 4, 5})); };
        qunsetenv("HALAB_SAMPLE");
        QCOMPARE(listSample(), QList({1, 2, 3, 4, 5}));
        qputenv("HALAB_SAMPLE", "1");
        QCOMPARE(listSample(), QList({1, 4}));
        QCOMPARE(
            QList({isRowSampled(), isRowSampled(), isRowSampled(), isRowSampled()}), QList({true, false, false, true}));
    }

    static void sampleHasTheMainPathAsStudentsGetIt()
    {
        using halab::lab::LabPart;
        const auto count = [](LabPart part) { return std::ranges::count(sweptVersions(), part, &LabVersion::part); };
        qputenv("HALAB_SAMPLE", "1");
        QCOMPARE(count(LabPart::Short), 13);
        QCOMPARE(count(LabPart::Goal), 2);
        QCOMPARE(count(LabPart::Long), 0);
        qunsetenv("HALAB_SAMPLE");
        QCOMPARE(count(LabPart::Short), 13);
        QCOMPARE(count(LabPart::Long), guidedLabs().size());
    }
};

HALAB_TEST(SweepTest, "sweep")
#include "sweep_test.moc"
