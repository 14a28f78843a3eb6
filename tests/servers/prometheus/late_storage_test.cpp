// Tests the persistence of out-of-order samples. They are written to their own log (the WBL) next to the write-ahead
// log, and replayed at startup.

#include "exposition/registry.h"
#include "host/world.h"
#include "prometheus/storage/storage.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace std::chrono_literals;

namespace {

const model::Labels outOfOrderSeries{{"__name__", "a"}};
constexpr std::int64_t oneMinuteMs = 60'000;

} // namespace

class OutOfOrderStorageTest : public QObject {
    Q_OBJECT

    std::unique_ptr<World> m_world;
    prometheus::StorageOptions m_options;
    std::unique_ptr<exposition::Registry> m_metrics;
    std::unique_ptr<tsdb::Head> m_head;
    std::unique_ptr<prometheus::Storage> m_storage;

    Host& host() const { return *m_world->host("p"); }

    void openStorage(Duration outOfOrderWindow)
    {
        m_storage.reset();
        m_head = std::make_unique<tsdb::Head>();
        m_metrics = std::make_unique<exposition::Registry>();
        m_storage = std::make_unique<prometheus::Storage>(host(), m_options, *m_head, *m_metrics);
        m_storage->declareReleaseMetrics(*m_metrics, *prometheus::findRelease("2.42"));
        QVERIFY(m_storage->open([](const Status&) {}));
        QVERIFY(m_world->runUntil([this] { return m_storage->isOpen(); }, 1min));
        QVERIFY(m_storage->setOutOfOrderWindow(outOfOrderWindow));
    }
    void simulateCrash()
    {
        m_storage.reset();
        m_world->powerOff("p", true);
    }
    tsdb::AppendOutcome appendSample(std::int64_t t) const
    {
        auto appender = m_head->appender();
        const auto outcome = appender.append(0, outOfOrderSeries, t, static_cast<double>(t)).outcome;
        return appender.commit() ? outcome : tsdb::AppendOutcome::InvalidLabels;
    }
    std::size_t sampleCount() const
    {
        std::vector<model::Sample> samples;
        const auto selection = m_head->select({}, 0, std::numeric_limits<std::int64_t>::max());
        for (std::size_t i = 0; i < selection.size(); ++i)
            selection.read(i, samples);
        return samples.size();
    }

private Q_SLOTS:
    void init()
    {
        m_world = makeSimulatedWorld();
        m_world->addHost({.name = "p"});
        m_options = {};
        m_options.retentionTime = 2h;
        m_options.minBlockDuration = 10min;
    }
    void cleanup()
    {
        m_storage.reset();
        m_head.reset();
    }

    void restoresSamplesAfterCrash()
    {
        const std::int64_t now = unixMilliseconds(host().clock().now());
        openStorage(30min);
        QCOMPARE(appendSample(now), tsdb::AppendOutcome::Accepted);
        for (const int minutesLate : {10, 5, 29})
            QCOMPARE(appendSample(now - minutesLate * oneMinuteMs), tsdb::AppendOutcome::Accepted);
        QCOMPARE(appendSample(now - 50 * oneMinuteMs), tsdb::AppendOutcome::TooOld);
        QCOMPARE(sampleCount(), std::size_t(4));
        QVERIFY(!host().disk().list("data/wbl").empty());
        simulateCrash();
        openStorage(0s); // replayed even if out-of-order samples are no longer accepted
        QCOMPARE(sampleCount(), std::size_t(4));
        QCOMPARE(appendSample(now - 10 * oneMinuteMs - 1), tsdb::AppendOutcome::OutOfOrder);
        QVERIFY(m_metrics->write().contains("prometheus_tsdb_head_out_of_order_samples_appended_total 3\n"));
    }

    void createsNoWblWithoutWindow()
    {
        openStorage(0s);
        QVERIFY(host().disk().list("data/wbl").empty());
    }

    void retentionTruncatesWbl()
    {
        openStorage(30min);
        for (int i = 0; i < 6 * 60; ++i) {
            const std::int64_t now = unixMilliseconds(host().clock().now());
            appendSample(now);
            appendSample(now - 10 * oneMinuteMs - 1);
            m_world->runUntil([] { return false; }, 1min);
        }
        QVERIFY2(host().disk().list("data/wbl").size() < 20, "segments pile up");
        QVERIFY(sampleCount() < 2 * 160);
    }
};

HALAB_TEST(OutOfOrderStorageTest, "late_storage")
#include "late_storage_test.moc"
