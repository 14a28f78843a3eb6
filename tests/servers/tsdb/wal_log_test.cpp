// A log over the life of a node: commits, segments, checkpoints, kills and what a replay makes of what is left.

#include "support/registry.h"
#include "tsdb/faulty_disk.h"
#include "tsdb/wal_bench.h"

#include <set>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class WalLogTest : public QObject {
    Q_OBJECT

    std::unique_ptr<World> m_world;
    Host* m_host = nullptr;

    static Collected scrape(SeriesRef first, int series, std::int64_t t, bool isNew)
    {
        Collected out;
        for (int i = 0; i < series; ++i) {
            const auto ref = first + static_cast<SeriesRef>(i);
            if (isNew)
                out.series.push_back({ref, {{"__name__", "m"}, {"i", std::to_string(ref)}}});
            out.samples.push_back({ref, t, static_cast<double>(t + i)});
        }
        return out;
    }

private Q_SLOTS:
    void init()
    {
        m_world = makeSimulatedWorld();
        m_host = &m_world->addHost({.name = "a"});
    }

    void whatIsLoggedComesBack()
    {
        const auto all = oneOfEach();
        const auto log = openLog(*m_host);
        QVERIFY(log->log(all.records()));
        QVERIFY(log->log(all.records()));
        QVERIFY(log->close());
        const auto back = replayFolder(*m_host);
        QCOMPARE(back.fault, std::string());
        Collected twice = all;
        twice.take(all.records());
        QVERIFY(back.all == twice);
        // Every start writes to a segment of its own.
        QCOMPARE(back.replay->nextIndex(), 1U);
        QCOMPARE(back.replay->status().max, 0);
    }

    void veryManySeriesAreSeveralRecords()
    {
        Collected all;
        const model::Labels labels{{"__name__", "m"}, {"job", std::string(100, 'j')}};
        for (SeriesRef ref = 1; ref <= 250'000; ++ref)
            all.series.push_back({ref, labels});
        const auto log = openLog(*m_host, {.compress = false});
        QVERIFY(log->log(all.records()));
        wal::SegmentReader reader(m_host->disk(), "data/wal/00000000");
        int records = 0;
        for (std::string_view record; reader.next(record); ++records)
            QVERIFY(record.size() < 16 * 1024 * 1024);
        QCOMPARE(records, 3);
        QVERIFY(replayFolder(*m_host).all == all);
    }

    void inSlicesItIsTheSame()
    {
        const auto log = openLog(*m_host, {.segmentBytes = 64 * 1024});
        for (int i = 0; i < 400; ++i)
            QVERIFY(log->log(scrape(1, 100, i * 1000, i == 0).records()));
        QVERIFY(log->close());
        const auto whole = replayFolder(*m_host);
        QCOMPARE(whole.all.samples.size(), 40'000U);
        QVERIFY(whole.replay->spans().size() > 2);
        QCOMPARE(whole.replay->status().current, whole.replay->status().max);
        QVERIFY(replayFolder(*m_host, "data/wal", 1).all == whole.all);
    }

    /// The states of a student's disk when the power goes: with every commit synced, all is there.
    void aKillLosesNothingThatWasSynced()
    {
        const auto log = openLog(*m_host);
        for (int i = 0; i < 50; ++i)
            QVERIFY(log->log(scrape(1, 3, i * 1000, i == 0).records()));
        m_world->powerOff("a", true);
        const auto back = replayFolder(*m_host);
        QCOMPARE(back.fault, std::string());
        QCOMPARE(back.all.samples.size(), 150U);
    }

    void syncedLaterIfSoWished()
    {
        const auto log = openLog(*m_host, {.syncEvery = 5s});
        QVERIFY(log->log(scrape(1, 1, 1000, true).records()));
        QCOMPARE(log->writes().syncs, 0U);
        m_world->runUntil([] { return false; }, 6s);
        QCOMPARE(log->writes().syncs, 1U);
        m_world->runUntil([] { return false; }, 60s);
        QCOMPARE(log->writes().syncs, 1U); // nothing new, nothing to do
    }

    /// A log cut at any byte replays to a row of whole records, and after the repair goes on as if it had ended there.
    void cutAtEveryByte()
    {
        {
            const auto log = openLog(*m_host, {.compress = false});
            for (int i = 0; i < 4; ++i)
                QVERIFY(log->log(scrape(1, 2, i * 1000, i == 0).records()));
        }
        const auto path = wal::segmentPath("data/wal", 0);
        const auto whole = *m_host->disk().read(path);
        const auto samples = replayFolder(*m_host).all.samples;
        for (std::size_t length = 0; length <= whole.size(); ++length) {
            init();
            QVERIFY(m_host->disk().replace(path, whole.substr(0, length)));
            const auto back = replayFolder(*m_host);
            QVERIFY(back.all.samples.size() % 2 == 0 && back.all.samples.size() <= samples.size());
            QVERIFY(std::equal(back.all.samples.begin(), back.all.samples.end(), samples.begin()));
            QCOMPARE(back.replay->nextIndex(), 1U);
            // It goes on, and the next start finds nothing wrong.
            const auto log = openLog(*m_host);
            QVERIFY(log && log->log(scrape(1, 2, 10'000, false).records()));
            const auto again = replayFolder(*m_host);
            QVERIFY2(again.fault.empty(), qPrintable(QString("cut at %1: ").arg(length) + again.fault.c_str()));
            QCOMPARE(again.all.samples.size(), back.all.samples.size() + 2);
        }
    }

    void damageInTheMiddleEndsTheLogThere()
    {
        const auto log = openLog(*m_host, {.segmentBytes = 64 * 1024});
        for (int i = 0; i < 400; ++i)
            QVERIFY(log->log(scrape(1, 100, i * 1000, i == 0).records()));
        QVERIFY(log->close());
        QVERIFY(log->currentSegment() >= 3);
        auto bytes = *m_host->disk().read("data/wal/00000001");
        bytes[40'000] = static_cast<char>(bytes[40'000] ^ 4);
        QVERIFY(m_host->disk().replace("data/wal/00000001", bytes));
        const auto back = replayFolder(*m_host);
        QVERIFY2(back.fault.starts_with("corruption in segment data/wal/00000001 at "), back.fault.c_str());
        // What comes behind the damage is gone: it may build on what was lost.
        QCOMPARE(wal::listSegments(m_host->disk(), "data/wal")->size(), 2U);
        QCOMPARE(back.replay->nextIndex(), 2U);
        const auto again = replayFolder(*m_host);
        QCOMPARE(again.fault, std::string());
        QVERIFY(again.all == back.all);
    }

    void damageInACheckpointCostsOnlyWhatItHit()
    {
        QVERIFY(m_host->disk().replace("data/wal/checkpoint.00000004/00000000", "damaged"));
        QVERIFY(m_host->disk().replace("data/wal/00000005", ""));
        const auto back = replayFolder(*m_host);
        QVERIFY(back.fault.starts_with("corruption in segment data/wal/checkpoint.00000004/00000000"));
        QCOMPARE(back.replay->nextIndex(), 6U);
        QCOMPARE(replayFolder(*m_host).fault, std::string());
    }

    void aCheckpointKeepsSeriesAndDropsOldSamples()
    {
        const auto log = openLog(*m_host);
        QVERIFY(log->log(oneOfEach().records()));
        QVERIFY(log->nextSegment());
        QVERIFY(log->log(scrape(3, 2, 5'000, true).records()));
        QVERIFY(log->nextSegment());
        QVERIFY(log->nextSegment()); // an empty one is used again
        QCOMPARE(log->currentSegment(), 2U);
        QVERIFY(log->log(scrape(3, 2, 9'000, false).records()));
        QCOMPARE(log->oldestSegmentTime(), 1'500);
        // Nothing is wholly older than this.
        log->truncate(1'500, [](SeriesRef) { return true; });
        QVERIFY(!log->isTruncating() && m_host->disk().exists("data/wal/00000000"));
        // Series 2 is dead and was not known to later segments.
        log->truncate(1'501, [](SeriesRef ref) { return ref != 2; });
        m_world->runUntil([&] { return !log->isTruncating(); }, 10s);
        QCOMPARE(m_host->disk().list("data/wal"), (std::vector<std::string>{"00000001", "00000002", "checkpoint.00000000/"}));
        const auto back = replayFolder(*m_host);
        QCOMPARE(back.all.series.size(), 3U);
        QCOMPARE(back.all.samples.size(), 4U);
        QCOMPARE(back.all.metadata.size(), 0U);
        QCOMPARE(back.replay->status().min, 1);
        // The next one takes the first in.
        log->truncate(6'000, [](SeriesRef) { return true; });
        m_world->runUntil([&] { return !log->isTruncating(); }, 10s);
        QCOMPARE(m_host->disk().list("data/wal"), (std::vector<std::string>{"00000002", "checkpoint.00000001/"}));
        QCOMPARE(replayFolder(*m_host).all.series.size(), 3U);
        QCOMPARE(log->figures().checkpoints, 2U);
        QCOMPARE(log->figures().failedCheckpoints, 0U);
    }

    /// Samples of a deleted series may still be in later segments: its labels stay until those are gone.
    void deletedSeriesStayAsLongAsTheirSamples()
    {
        const auto log = openLog(*m_host);
        QVERIFY(log->log(scrape(1, 1, 1'000, true).records()));
        QVERIFY(log->nextSegment());
        QVERIFY(log->log(scrape(1, 1, 2'000, false).records()));
        log->deleted(std::vector<SeriesRef>{1});
        const auto truncate = [&](std::int64_t mint) {
            QVERIFY(log->nextSegment());
            log->truncate(mint, [](SeriesRef) { return false; });
            m_world->runUntil([&] { return !log->isTruncating(); }, 10s);
        };
        truncate(1'500);
        QCOMPARE(replayFolder(*m_host).all.series.size(), 1U);
        truncate(2'500);
        QVERIFY(replayFolder(*m_host).all.series.empty());
    }

    void checkpointsOfManySegmentsLeaveTheNodeTime()
    {
        const auto log = openLog(*m_host, {.compress = false, .segmentBytes = 1 << 20});
        for (int i = 0; i < 600; ++i)
            QVERIFY(log->log(scrape(1, 500, i * 1000, i == 0).records()));
        QVERIFY(log->nextSegment());
        log->truncate(1'000'000, [](SeriesRef) { return true; });
        QVERIFY(log->isTruncating());
        // Appends go on in between.
        QVERIFY(log->log(scrape(1, 500, 700'000, false).records()));
        m_world->runUntil([&] { return !log->isTruncating(); }, 60s);
        const auto back = replayFolder(*m_host);
        QCOMPARE(back.all.series.size(), 500U);
        QCOMPARE(back.all.samples.size(), 500U);
    }

    /// Killed at any moment of appends, rotations and checkpoints: what was synced is there, in order and whole.
    void twoHundredKills()
    {
        for (int round = 0; round < 200; ++round)
            oneLife(static_cast<std::uint64_t>(round) + 1);
    }

    void aFullDiskLosesOnlyTheCommit();

private:
    void oneLife(std::uint64_t seed);
};

/// Several starts and kills of one folder with the same seed. The model: all commits in order, and how many are safe.
void WalLogTest::oneLife(std::uint64_t seed)
{
    m_world = makeSimulatedWorld({.seed = seed});
    m_host = &m_world->addHost({.name = "a"});
    Random random(seed);
    std::vector<LoggedSample> logged;
    std::size_t safe = 0;
    std::int64_t mint = 0;
    std::int64_t t = 0;
    bool isNew = true;
    for (int life = 0; life < 3; ++life) {
        const wal::LogOptions options{.compress = random.below(2) == 0, .segmentBytes = 64 * 1024, .syncEvery = 1h};
        auto log = openLog(*m_host, options);
        QVERIFY2(log, qPrintable(QString("seed %1").arg(seed)));
        const auto commits = 1 + random.below(120);
        for (std::uint64_t i = 0; i < commits; ++i) {
            const auto commit = scrape(1, static_cast<int>(1 + random.below(200)), t += 1000, isNew);
            Collected records = commit;
            if (isNew)
                records.series = scrape(1, 200, t, true).series;
            isNew = false;
            const auto segment = log->currentSegment();
            QVERIFY(log->log(records.records()));
            logged.insert(logged.end(), commit.samples.begin(), commit.samples.end());
            // A full segment is synced; what of this commit is in it is not known here.
            if (log->currentSegment() != segment)
                safe = std::max(safe, logged.size() - commit.samples.size());
            if (random.below(10) == 0) {
                QVERIFY(log->nextSegment());
                safe = logged.size();
            }
            if (random.below(15) == 0) {
                mint = std::max(mint, t - static_cast<std::int64_t>(random.below(30'000)));
                log->truncate(mint, [](SeriesRef) { return true; });
            }
            if (random.below(4) == 0)
                m_world->runUntil([] { return false; }, 3ms);
        }
        log.reset(); // as destroying a node does: nothing is written any more
        m_world->powerOff("a", true);

        const auto back = replayFolder(*m_host, "data/wal");
        // The series of the first commit may be lost with it; then no sample of it is there either.
        std::size_t at = 0;
        for (const auto& sample : back.all.samples) {
            while (at < logged.size() && !(logged[at] == sample))
                ++at;
            QVERIFY2(at < logged.size(), qPrintable(QString("seed %1: a sample that nobody wrote").arg(seed)));
            ++at;
        }
        std::size_t wanted = 0;
        for (std::size_t i = 0; i < safe; ++i)
            wanted += logged[i].t >= mint;
        std::size_t found = 0;
        for (const auto& sample : back.all.samples)
            found += sample.t >= mint && sample.t <= (safe > 0 ? logged[safe - 1].t : -1);
        QVERIFY2(found == wanted,
            qPrintable(QString("seed %1: %2 of %3 synced samples").arg(seed).arg(found).arg(wanted)));
        // In a commit all or none.
        std::map<std::int64_t, std::size_t> byTime, loggedByTime;
        for (const auto& sample : back.all.samples)
            ++byTime[sample.t];
        for (const auto& sample : logged)
            ++loggedByTime[sample.t];
        for (const auto& [time, count] : byTime)
            QVERIFY2(loggedByTime[time] == count, qPrintable(QString("seed %1: a torn commit").arg(seed)));
        logged = back.all.samples;
        safe = logged.size();
        isNew = back.all.series.empty();
    }
}

void WalLogTest::aFullDiskLosesOnlyTheCommit()
{
    FaultyDisk disk(m_host->disk());
    wal::SegmentWriter writer(disk, "data/wal", {.compress = false});
    QVERIFY(writer.open(0));
    QVERIFY(writer.add("first") && writer.flush());
    QVERIFY(writer.add(std::string(200, 'x')));
    disk.failsAt = disk.operations + 1;
    QVERIFY(!writer.flush());
    QCOMPARE(writer.figures().failedWrites, 1U);
    QVERIFY(writer.add("third") && writer.flush());
    std::vector<std::string> back;
    wal::SegmentReader reader(m_host->disk(), "data/wal/00000000");
    for (std::string_view record; reader.next(record);)
        back.emplace_back(record);
    QCOMPARE(back, (std::vector<std::string>{"first", "third"}));
    QVERIFY(!reader.fault());
}

HALAB_TEST(WalLogTest, "wal_log")
#include "wal_log_test.moc"
