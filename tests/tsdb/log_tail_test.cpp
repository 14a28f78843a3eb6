// Tests that a reader tailing the write-ahead log gets each record once and in order, however far it lags behind.

#include "host/world.h"
#include "support/registry.h"
#include "tsdb/wal/write_ahead_log.h"

#include <optional>
#include <random>
#include <vector>

using namespace halab;
using namespace halab::tsdb;
using namespace halab::tsdb::wal;

namespace {

/// An open write-ahead log with small segments, on a simulated disk.
struct Log {
    Log()
    {
        Replay replay(host, "wal", [](const CommitRecords&) {});
        QVERIFY(replay.open());
        QVERIFY(replay.makeNextSegment());
        QVERIFY(replay.step(1));
        QVERIFY(log.open(replay));
    }

    /// Writes one commit of `sampleCount` samples with consecutive timestamps.
    void write(std::size_t samples)
    {
        std::vector<LoggedSample> commit(samples);
        for (auto& sample : commit)
            sample = {1, ++written, 0.1 * static_cast<double>(written)};
        CommitRecords records;
        records.samples = commit;
        QVERIFY(log.log(records));
    }
    /// Reads up to `recordsMax` records, verifies that their timestamps continue from `lastTimestamp`, and advances it.
    void read(LogTail& tail, std::int64_t& seen, int most)
    {
        std::string_view record;
        while (most-- > 0 && tail.next(log.end(), record)) {
            QVERIFY(decoder.decode(record));
            for (const auto& sample : decoder.records().samples)
                QCOMPARE(sample.t, ++seen);
        }
    }

    std::unique_ptr<World> world = makeSimulatedWorld({});
    Host& host = world->addHost({.name = "p", .publishedPorts = {}, .mountedFiles = {}});
    WriteAheadLog log{host, {.folder = "wal", .compress = true, .segmentBytes = 4 * pageBytes}};
    RecordDecoder decoder;
    std::int64_t written = 0;
};

} // namespace

class LogTailTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyRecordComesOnce()
    {
        Log log;
        log.write(5); // written before the readers start
        LogTail near(log.host.disk(), "wal", log.log.end()), far = near;
        std::int64_t seenNear = log.written, seenFar = log.written;
        std::mt19937 random(1);
        for (int i = 0; i < 400; ++i) {
            log.write(1 + random() % 2000);
            log.read(near, seenNear, 1000);
            QCOMPARE(seenNear, log.written);
            if (random() % 4 == 0)
                log.read(far, seenFar, static_cast<int>(random() % 4));
        }
        QVERIFY(log.log.currentSegment() > 5);
        log.read(far, seenFar, 1'000'000);
        QCOMPARE(seenFar, log.written);
        QVERIFY(near.place() == far.place() && near.place() == log.log.end());
        QCOMPARE(near.lostSegments() + far.lostSegments(), std::uint64_t{0});
    }

    /// A reader whose segments were deleted continues with the remaining ones and counts the loss.
    void whatTheLogHasForgottenIsLost()
    {
        Log log;
        LogTail tail(log.host.disk(), "wal", log.log.end());
        for (int i = 0; i < 40; ++i)
            log.write(5000);
        const auto last = log.log.currentSegment();
        QVERIFY(last > 2);
        for (SegmentIndex i = 0; i < last; ++i)
            QVERIFY(log.host.disk().remove(segmentPath("wal", i)));
        std::string_view record;
        int records = 0;
        while (tail.next(log.log.end(), record))
            ++records;
        QVERIFY(records > 0 && records < 40);
        QCOMPARE(tail.lostSegments(), std::uint64_t{last});
        QVERIFY(tail.place() == log.log.end());
    }
};

HALAB_TEST(LogTailTest, "log_tail")
#include "log_tail_test.moc"
