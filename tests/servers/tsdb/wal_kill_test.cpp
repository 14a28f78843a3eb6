// A process of its own that writes a log and is killed by SIGKILL, two hundred times: whatever it had handed to the
// system is there, in order, and nothing is torn.

#include "host/loopback/file_disk.h"
#include "host/random.h"
#include "support/registry.h"
#include "tsdb/wal/records.h"
#include "tsdb/wal/segment_reader.h"
#include "tsdb/wal/segment_writer.h"

#include <QObject>
#include <QTemporaryDir>

#include <csignal>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace halab;
using namespace halab::tsdb;

class WalKillTest : public QObject {
    Q_OBJECT

    static constexpr std::uint64_t samplesACommit = 50;

    static std::vector<LoggedSample> commit(std::uint64_t number)
    {
        std::vector<LoggedSample> out;
        for (std::uint64_t i = 1; i <= samplesACommit; ++i)
            out.push_back({i, static_cast<std::int64_t>(number) * 1000, static_cast<double>(number * i)});
        return out;
    }

    /// In the child: commits without end; after each its number goes into the pipe.
    [[noreturn]] static void writeForever(const std::string& folder, std::uint64_t first, int pipe)
    {
        loopback::FileDisk disk(folder);
        wal::SegmentWriter writer(disk, "wal", {.compress = true, .segmentBytes = 64 * 1024});
        const auto segments = wal::listSegments(disk, "wal");
        if (!segments || !writer.open(segments->empty() ? 0 : segments->back() + 1))
            ::_exit(1);
        std::string record;
        for (auto number = first;; ++number) {
            wal::encodeSamples(commit(number), record);
            if (!writer.add(record) || !writer.flush() || ::write(pipe, &number, sizeof number) != sizeof number)
                ::_exit(1);
        }
    }

    struct Found {
        std::uint64_t commits = 0;
        wal::SegmentIndex next = 0; ///< the segment that the next writer begins
        QString fault;
    };
    /// All commits behind `before`, in order; the segment that the kill left may end in a torn record, which is cut.
    static Found readFrom(const Found& before, const std::string& folder)
    {
        loopback::FileDisk disk(folder);
        Found out = before;
        const auto segments = wal::listSegments(disk, "wal");
        out.next = segments->back() + 1;
        for (const auto index : *segments) {
            if (index < before.next)
                continue;
            wal::SegmentReader reader(disk, wal::segmentPath("wal", index));
            wal::RecordDecoder decoder;
            for (std::string_view record; reader.next(record);) {
                if (record.empty())
                    continue;
                if (!decoder.decode(record))
                    out.fault = "a record that cannot be decoded";
                const auto got = decoder.records().samples;
                const auto wanted = commit(out.commits + 1);
                if (!std::equal(got.begin(), got.end(), wanted.begin(), wanted.end()))
                    out.fault = QString("commit %1 is not what was written").arg(out.commits + 1);
                ++out.commits;
            }
            if (reader.fault() && index != segments->back())
                out.fault = "a fault before the last segment";
            if (reader.fault() && !disk.truncate(wal::segmentPath("wal", index), reader.recordEnd()))
                out.fault = "it cannot be cut";
        }
        return out;
    }

private Q_SLOTS:
    void killedTwoHundredTimes()
    {
        QTemporaryDir folder;
        const auto path = folder.path().toStdString();
        Random random(20'230'201);
        Found known;
        for (int round = 0; round < 200; ++round) {
            int ends[2];
            QVERIFY(::pipe(ends) == 0);
            const auto child = ::fork();
            if (child == 0)
                writeForever(path, known.commits + 1, ends[1]);
            ::close(ends[1]);
            const auto wanted = known.commits + 1 + random.below(40);
            std::uint64_t told = 0;
            while (told < wanted && ::read(ends[0], &told, sizeof told) == sizeof told) { }
            ::kill(child, SIGKILL);
            int status = 0;
            ::waitpid(child, &status, 0);
            QVERIFY2(WIFSIGNALED(status), "the writer ended by itself");
            while (::read(ends[0], &told, sizeof told) == sizeof told) { } // told before it died
            ::close(ends[0]);
            const auto found = readFrom(known, path);
            QVERIFY2(found.fault.isEmpty(), qPrintable(QString("round %1: ").arg(round) + found.fault));
            // One more may have been handed over before it could be told.
            QVERIFY2(found.commits >= told && found.commits <= told + 1,
                qPrintable(QString("round %1: %2 told, %3 found").arg(round).arg(told).arg(found.commits)));
            known = found;
        }
        QVERIFY(known.commits > 1000);
        QCOMPARE(readFrom({}, path).commits, known.commits);
    }
};

HALAB_TEST(WalKillTest, "wal_kill")
#include "wal_kill_test.moc"
