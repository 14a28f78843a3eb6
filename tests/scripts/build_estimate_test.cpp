// Tests the build's estimate of the time left (cmake/estimate.awk) against simulated builds.

#include "scripts/shell.h"
#include "support/registry.h"

#include <random>

class BuildEstimateTest : public QObject {
    Q_OBJECT

    struct Build {
        QString workList, log; ///< The two inputs of estimate.awk.
        double seconds = 0;
    };

    /// Simulates a build of 60 files of very different size. Each takes up to 20 % more or less than its work suggests.
    static Build simulateBuild(unsigned seed, int jobs, double secondsPerWork)
    {
        constexpr double setupSeconds = 5;
        std::mt19937 random(seed);
        std::uniform_real_distribution<double> work(1, 40), noise(0.8, 1.2);
        std::vector<double> freeAt(std::size_t(jobs), setupSeconds);
        Build build;
        for (int file = 0; file < 60; ++file) {
            auto& job = *std::ranges::min_element(freeAt);
            const double size = work(random), start = std::exchange(job, job + size * secondsPerWork * noise(random));
            build.workList += QStringLiteral("f%1.o %2\n").arg(file).arg(size);
            build.log += QStringLiteral("%1 %2 0 f%3.o\n").arg(qRound(start * 1000)).arg(qRound(job * 1000)).arg(file);
        }
        build.seconds = std::ranges::max(freeAt);
        return build;
    }

    /// Returns the fields that estimate.awk prints `elapsed` seconds into the build.
    static QStringList estimateAt(const Build& build, int jobs, double elapsed)
    {
        const auto result = halab::test::runBash(
            QStringLiteral("echo '%1' >work; echo '%2' | awk '$2 <= %3 * 1000' |"
                           "awk -f \"$SOURCES/cmake/estimate.awk\" -v jobs=%4 -v elapsed=%3 work -")
                .arg(build.workList, build.log, QString::number(elapsed), QString::number(jobs)));
        return QString::fromUtf8(result.out).simplified().split(u' ');
    }

private Q_SLOTS:
    static void estimateIsWithinAThirdOnceItExists_data()
    {
        QTest::addColumn<int>("jobs");
        QTest::addColumn<double>("secondsPerWork");
        QTest::newRow("two fast cores") << 2 << 0.3;
        QTest::newRow("two slow cores") << 2 << 1.5;
        QTest::newRow("four cores") << 4 << 1.0;
    }
    static void estimateIsWithinAThirdOnceItExists()
    {
        QFETCH(const int, jobs);
        QFETCH(const double, secondsPerWork);
        for (const unsigned seed : {1, 2, 3}) {
            const auto build = simulateBuild(seed, jobs, secondsPerWork);
            QCOMPARE(estimateAt(build, jobs, build.seconds / 25).size(), 1); // only the percentage
            for (const double fraction : {0.2, 0.4, 0.6}) {
                const double left = build.seconds * (1 - fraction);
                const auto estimate = estimateAt(build, jobs, build.seconds * fraction).value(1);
                QVERIFY2(std::abs(estimate.toDouble() - left) <= left / 3,
                    qPrintable(QStringLiteral("seed %1: “%2” instead of %3").arg(seed).arg(estimate).arg(left)));
            }
        }
    }

    /// The function `read` advances the shell's clock, so that an estimate is due.
    static void printsNoErrorBeforeLogExists()
    {
        const auto result = halab::test::runBash(R"sh(
            source "$SOURCES/cmake/progress.sh"; echo 'a.o 1' >work.txt
            read() { SECONDS=$((SECONDS + 3)); builtin read "$@"; }
            echo 'a warning' | follow_ninja . 2)sh");
        QCOMPARE(result.out, "a warning\n");
    }

    static void workFollowsSourceSizeAndOptimization()
    {
        const auto result = halab::test::runBash(
            "seq 100000 >large.cpp; echo >small.cpp; printf '#include \"%s\"' $PWD/large.cpp >unity.cpp\n"
            "awk -f \"$SOURCES/cmake/list_work.awk\" <<END | sort -k2 -n | cut -d' ' -f1 | xargs\n"
            "[1/4] c++ -O0 -O1 -o optimized.o -c unity.cpp\n"
            "[2/4] c++ -O0 -o unity.o -c unity.cpp\n"
            "[3/4] c++ -O0 -O1 -o small.o -c small.cpp\n"
            "[4/4] c++ small.o -o program\n"
            "END");
        QCOMPARE(result.out, "small.o unity.o optimized.o\n");
    }
};

HALAB_TEST(BuildEstimateTest, "build_estimate")
#include "build_estimate_test.moc"
