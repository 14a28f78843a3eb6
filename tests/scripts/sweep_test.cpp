// Tests which labs a sweep takes.

#include "scripts/shell.h"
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
        qputenv("HALAB_SAMPLE", "silence-sync");
        QCOMPARE(listSample(), QList({1, 4}));
        QCOMPARE(
            QList({isRowSampled(), isRowSampled(), isRowSampled(), isRowSampled()}), QList({true, false, false, true}));
    }

    static void sampleHasItsShareAndTheNamedLabs()
    {
        qunsetenv("HALAB_SAMPLE");
        const QStringList all = sweptLabs();
        qputenv("HALAB_SAMPLE", "none");
        const QStringList share = sweptLabs();
        QVERIFY(!share.isEmpty() && share.size() < all.size() / 2);
        for (const QString& name : all) {
            qputenv("HALAB_SAMPLE", "none " + name.toUtf8());
            QVERIFY(isSwept("labs/" + name));
            QCOMPARE(sweptLabs().size(), share.size() + (share.contains(name) ? 0 : 1));
        }
    }

    static void findsTouchedInputs_data()
    {
        QTest::addColumn<QString>("names");
        QTest::newRow("echo >README.md") << "";
        QTest::newRow("echo >>labs/ebb/lab.yaml; commit") << "ebb";
        QTest::newRow("mkdir labs/new; echo >labs/new/lab.yaml") << "new";
        QTest::newRow("echo >conf/tide/rules.yml") << "flood";
        QTest::newRow("mkdir -p tests/labs/lab/near_misses; echo >tests/labs/lab/near_misses/ebb.yaml") << "ebb";
        QTest::newRow(
            "mkdir -p tests/deployments/deploy/deployments/quay; echo >tests/deployments/deploy/deployments/quay/a.yml")
            << "quay";
        QTest::newRow("rm -rf .git") << "";
    }
    static void findsTouchedInputs()
    {
        const auto result = runBash(QStringLiteral(R"sh(
            commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -qm test; }
            git init -q 2>/dev/null; mkdir -p .ci conf/tide labs/{ebb,flood}
            echo >labs/ebb/lab.yaml; echo ../../conf/tide/rules.yml >labs/flood/lab.yaml
            commit; git rev-parse HEAD >.ci/last_full_sweep
            %1
            set -o pipefail; source "$SOURCES/tests/support/select_tests.sh"; list_touched_inputs)sh")
                                        .arg(QTest::currentDataTag()));
        QCOMPARE(result.code, 0);
        QTEST(QString::fromUtf8(result.out).simplified(), "names");
    }
};

HALAB_TEST(SweepTest, "sweep")
#include "sweep_test.moc"
