// A log on a disk that fails: at any one operation, with the node living on, and from any operation on, as when the
// power goes in the midst of an append, a new segment, a checkpoint or a repair.

#include "support/registry.h"
#include "tsdb/faulty_disk.h"
#include "tsdb/wal_bench.h"

#include <algorithm>
#include <map>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class WalFaultsTest : public QObject {
    Q_OBJECT

    static constexpr int seriesCount = 100;

    /// One log's life, with a head's habits: a series is logged until that was taken.
    struct Story {
        std::unique_ptr<World> world = makeSimulatedWorld();
        FaultyHost host{world->addHost({.name = "a"})};
        std::unique_ptr<wal::WriteAheadLog> log = openLog(host, {.compress = false, .segmentBytes = 64 * 1024});
        std::map<std::int64_t, bool> commits; ///< time → whether it was taken
        std::int64_t mint = 0;
        bool isKnown = false;

        void commit(std::int64_t t)
        {
            Collected records;
            for (SeriesRef ref = 1; ref <= seriesCount; ++ref) {
                if (!isKnown)
                    records.series.push_back({ref, {{"__name__", "m"}, {"i", std::to_string(ref)}}});
                records.samples.push_back({ref, t, static_cast<double>(t)});
            }
            commits[t] = log->log(records.records()).has_value() && !host.faults.isDead();
            isKnown = isKnown || commits[t];
        }
        void truncate(std::int64_t from)
        {
            mint = from;
            (void)log->nextSegment();
            log->truncate(mint, [](SeriesRef) { return true; });
            world->runUntil([&] { return !log->isTruncating(); }, 10s);
        }
        /// Fills segments, and makes two checkpoints.
        void live()
        {
            for (std::int64_t t = 1; t <= 150; ++t) {
                commit(t);
                if (t % 60 == 0)
                    truncate(t - 5);
            }
        }
    };

    /// Everything that was taken is there, and each commit whole or not at all.
    static QString judge(Story& story)
    {
        const auto back = replayFolder(*story.world->host("a"));
        std::map<std::int64_t, int> found;
        for (const auto& sample : back.all.samples)
            ++found[sample.t];
        for (const auto& [t, count] : found)
            if (count != seriesCount || !story.commits.contains(t))
                return QString("%1 samples of commit %2").arg(count).arg(t);
        for (const auto& [t, wasTaken] : story.commits)
            if (wasTaken && t >= story.mint && !found.contains(t))
                return QString("commit %1 is missing (%2)").arg(t).arg(back.fault.c_str());
        if (!found.empty() && back.all.series.size() < seriesCount)
            return QString("only %1 series").arg(back.all.series.size());
        return {};
    }
    static std::size_t operationsOfALife()
    {
        Story story;
        story.live();
        return story.host.faults.operations;
    }

private Q_SLOTS:
    void oneOperationFailsAndTheNodeLivesOn()
    {
        const auto operations = operationsOfALife();
        QVERIFY(operations > 300);
        for (std::size_t at = 3; at <= operations; ++at) {
            Story story;
            story.host.faults.failsAt = at;
            story.live();
            const auto lost = std::count_if(
                story.commits.begin(), story.commits.end(), [](const auto& commit) { return !commit.second; });
            QVERIFY2(lost <= 1, qPrintable(QString("operation %1: %2 commits were refused").arg(at).arg(lost)));
            story.truncate(story.mint); // what a failed checkpoint left is made up for
            story.commit(200);
            QVERIFY(story.commits[200]);
            story.log.reset();
            const auto names = story.host.disk().list("data/wal");
            QVERIFY2(std::none_of(names.begin(), names.end(), [](const auto& name) { return name.ends_with(".tmp/"); }),
                qPrintable(QString("operation %1").arg(at)));
            const auto wrong = judge(story);
            QVERIFY2(wrong.isEmpty(), qPrintable(QString("operation %1: ").arg(at) + wrong));
        }
    }

    void thePowerGoesAtAnyOperation()
    {
        const auto operations = operationsOfALife();
        for (std::size_t at = 1; at <= operations; ++at) {
            Story story;
            story.host.faults.failsAt = at;
            story.host.faults.isDeadThen = true;
            story.live();
            story.log.reset();
            story.world->powerOff("a", true);
            const auto wrong = judge(story);
            QVERIFY2(wrong.isEmpty(), qPrintable(QString("operation %1: ").arg(at) + wrong));
            // The repair is done; the next start finds nothing to complain about.
            QCOMPARE(replayFolder(*story.world->host("a")).fault, std::string());
        }
    }

    void thePowerGoesDuringTheRepair()
    {
        for (std::size_t at = 1; at <= 6; ++at) {
            Story story;
            story.live();
            story.log.reset();
            auto& disk = story.world->host("a")->disk();
            const auto segments = *wal::listSegments(disk, "data/wal");
            const auto path = wal::segmentPath("data/wal", segments.front());
            auto bytes = *disk.read(path);
            bytes[bytes.size() / 2] = static_cast<char>(bytes[bytes.size() / 2] ^ 1);
            QVERIFY(disk.replace(path, bytes));
            FaultyHost host(*story.world->host("a"));
            host.faults.failsAt = at;
            host.faults.isDeadThen = true;
            const auto first = replayFolder(host);
            const auto second = replayFolder(*story.world->host("a"));
            QVERIFY(second.all == first.all);
            QCOMPARE(replayFolder(*story.world->host("a")).fault, std::string());
        }
    }

    /// What cannot be read is not damaged: nothing is cut away.
    void aReadThatFailsIsNoCorruption()
    {
        Story story;
        story.live();
        story.log.reset();
        const auto bytes = wal::folderBytes(story.host.disk(), "data/wal");
        story.host.faults.readsFail = true;
        const auto back = replayFolder(story.host);
        const std::string error = "open data/wal/checkpoint.00000001/00000000: too many open files";
        QVERIFY2(back.fault == error + ": cannot handle error: " + error, back.fault.c_str());
        QCOMPARE(wal::folderBytes(story.host.disk(), "data/wal"), bytes);
    }
};

HALAB_TEST(WalFaultsTest, "wal_faults")
#include "wal_faults_test.moc"
