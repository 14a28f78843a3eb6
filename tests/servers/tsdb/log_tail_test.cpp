// Tests a reader that tails the write-ahead log. Even a lagging reader must get each record once and in order, unless
// the record's segment has been deleted.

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
struct WalFixture {
    WalFixture()
    {
        Replay replay(host, "wal", [](const CommitRecords&) {});
        QVERIFY(replay.open());
        QVERIFY(replay.makeNextSegment());
        QVERIFY(replay.step(1));
        QVERIFY(log.open(replay));
    }

    /// Writes one commit of `sampleCount` samples with consecutive timestamps.
    void write(std::size_t sampleCount)
    {
        std::vector<LoggedSample> commit(sampleCount);
        for (auto& sample : commit)
            sample = {1, ++samplesWritten, 0.1 * static_cast<double>(samplesWritten)};
        CommitRecords records;
        records.samples = commit;
        QVERIFY(log.log(records));
    }
    /// Reads up to `recordsMax` records, and verifies that the sample timestamps continue from `lastTimestamp` without
    /// a gap. Sets `lastTimestamp` to the last timestamp read.
    void readAndVerify(LogTail& tail, std::int64_t& lastTimestamp, int recordsMax)
    {
        std::string_view record;
        while (recordsMax-- > 0 && tail.next(log.end(), record)) {
            QVERIFY(decoder.decode(record));
            for (const auto& sample : decoder.records().samples)
                QCOMPARE(sample.t, ++lastTimestamp);
        }
    }

    std::unique_ptr<World> world = makeSimulatedWorld({});
    Host& host = world->addHost({.name = "p", .publishedPorts = {}, .mountedFiles = {}});
    WriteAheadLog log{host, {.folder = "wal", .compress = true, .segmentBytes = 4 * pageBytes}};
    RecordDecoder decoder;
    std::int64_t samplesWritten = 0;
};

} // namespace

class LogTailTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsEveryRecordOnce()
    {
        WalFixture fixture;
        fixture.write(5); // written before the readers start
        LogTail fastTail(fixture.host.disk(), "wal", fixture.log.end()), slowTail = fastTail;
        std::int64_t fastTimestamp = fixture.samplesWritten, slowTimestamp = fixture.samplesWritten;
        std::mt19937 random(1);
        for (int i = 0; i < 400; ++i) {
            fixture.write(1 + random() % 2000);
            fixture.readAndVerify(fastTail, fastTimestamp, 1000);
            QCOMPARE(fastTimestamp, fixture.samplesWritten);
            if (random() % 4 == 0)
                fixture.readAndVerify(slowTail, slowTimestamp, static_cast<int>(random() % 4));
        }
        QVERIFY(fixture.log.currentSegment() > 5);
        fixture.readAndVerify(slowTail, slowTimestamp, 1'000'000);
        QCOMPARE(slowTimestamp, fixture.samplesWritten);
        QVERIFY(fastTail.position() == slowTail.position() && fastTail.position() == fixture.log.end());
        QCOMPARE(fastTail.lostSegments() + slowTail.lostSegments(), std::uint64_t{0});
    }

    /// If WAL segments are deleted before a LogTail has read them, it must continue with the remaining segments and
    /// count the lost segments.
    void skipsDeletedSegments()
    {
        WalFixture fixture;
        LogTail tail(fixture.host.disk(), "wal", fixture.log.end());
        for (int i = 0; i < 40; ++i)
            fixture.write(5000);
        const auto last = fixture.log.currentSegment();
        QVERIFY(last > 2);
        for (SegmentIndex i = 0; i < last; ++i)
            QVERIFY(fixture.host.disk().remove(segmentPath("wal", i)));
        std::string_view record;
        int records = 0;
        while (tail.next(fixture.log.end(), record))
            ++records;
        QVERIFY(records > 0 && records < 40);
        QCOMPARE(tail.lostSegments(), std::uint64_t{last});
        QVERIFY(tail.position() == fixture.log.end());
    }
};

HALAB_TEST(LogTailTest, "log_tail")
#include "log_tail_test.moc"
