// Tests when, within each interval, a release scrapes targets and evaluates rules. The expected offsets were measured
// with the real programs, on a host whose first reverse DNS name is localhost.

#include "prometheus/phase.h"
#include "prometheus/scrape/target.h"
#include "support/registry.h"

#include <set>

using namespace halab;
using namespace halab::prometheus;
using namespace std::chrono_literals;

class PhaseTest : public QObject {
    Q_OBJECT

    /// Adds a test data row. `first` is the expected offset of a rule evaluation or scrape within its interval.
    /// `second` is the expected scrape offset of a second replica. Both are in nanoseconds.
    static void addRow(const char* release, const char* hash, qint64 first, qint64 second = 0)
    {
        QTest::newRow(release) << release << hash << first << second;
    }
    static void addColumns()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("hash");
        QTest::addColumn<qint64>("first");
        QTest::addColumn<qint64>("second");
    }

private Q_SLOTS:
    void ruleGroupOffsetsMatchUpstream_data()
    {
        addColumns();
        addRow("2.42", "ed8246c8aab220fd", 1'632'510'205);
        addRow("2.53", "ed8246c8aab220fd", 1'632'510'205);
        addRow("3.5", "e5c45522a638572e", 17'426'745'134);
    }
    void ruleGroupOffsetsMatchUpstream()
    {
        QFETCH(QString, release);
        QFETCH(QString, hash);
        QFETCH(qint64, first);
        const Traits& traits = *findRelease(release.toStdString());
        QCOMPARE(QString::number(phaseHash({{"file", "rules.yml"}, {"name", "g"}}, traits), 16), hash);
        const Time now{Duration{1'700'000'000'123'456'789}};
        QCOMPARE(qint64(unixNanoseconds(evaluationSlot(now, "rules.yml", "g", 1min, traits)) % Duration(1min).count()),
            first);
    }

    void scrapeOffsetsMatchUpstream_data()
    {
        addColumns();
        addRow("2.42", "fd221068975d7d88", 2'077'065'976, 8'115'757'677);
        addRow("3.5", "843732910a6592a9", 1'012'039'343, 10'121'734'202);
    }
    void scrapeOffsetsMatchUpstream()
    {
        QFETCH(QString, release);
        QFETCH(QString, hash);
        ScrapeConfig config;
        config.jobName = "node";
        config.scrapeInterval = 15s;
        config.scrapeTimeout = 10s;
        const Traits& traits = *findRelease(release.toStdString());
        const auto built = buildTarget(config, {}, "127.0.0.1:9100", traits);
        QVERIFY(built.has_value());
        QCOMPARE(QString::number(phaseHash(built->target->labels, traits), 16), hash);
        const auto phase = [&](const char* replica) {
            const Time slotStart{Duration{15s} * 100'000'000};
            return qint64(
                firstScrapeDelay(slotStart, 15s, built->target->hash, jitterSeed("localhost", {{"replica", replica}}))
                    .count());
        };
        QTEST(phase("a"), "first");
        QTEST(phase("b"), "second");
    }

    /// Label values of different lengths must have different hashes. The lengths include those around 255, where the
    /// length prefix grows to four bytes.
    void longLabelValuesHashDifferently()
    {
        const Traits& traits = *findRelease("3.5");
        std::set<std::uint64_t> hashes;
        for (const std::size_t size : {254, 255, 256, 65'536})
            hashes.insert(phaseHash({{"a", std::string(size, 'x')}}, traits));
        QCOMPARE(hashes.size(), std::size_t(4));
    }
};

HALAB_TEST(PhaseTest, "phase")
#include "phase_test.moc"
