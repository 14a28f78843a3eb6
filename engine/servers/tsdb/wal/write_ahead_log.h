#pragma once

// The log of one head: takes its commits, and forgets what the head has forgotten. On the node's thread.
//
// A commit is handed to the disk in one piece before it becomes visible. What a process that dies has handed over, the
// system still writes, so a real SIGKILL loses nothing; only what the machine loses with its power depends on syncing.
// In a lab's world a kill is the loss of power: there `syncEvery` is zero, every commit is synced, and a kill loses none.

#include "host/host.h"
#include "tsdb/commit_log.h"
#include "tsdb/wal/checkpoint.h"
#include "tsdb/wal/log_tail.h"
#include "tsdb/wal/replay.h"
#include "tsdb/wal/segment_writer.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace halab::tsdb::wal {

struct LogOptions {
    std::string folder = "data/wal";
    bool compress = true;
    std::uint64_t segmentBytes = segmentBytesDefault;
    /// At the latest so long after a commit it is synced; zero: with the commit. Full segments are always synced.
    Duration syncEvery{};
    /// How long each sync, and each truncation, has taken; may be empty.
    std::function<void(Duration)> synced{}, truncated{};
    /// What has just been written, before it is visible; may be empty.
    std::function<void(const CommitRecords&)> written{};
    bool isZstd = false; ///< what compresses
};

class WriteAheadLog final : public CommitLog {
public:
    struct Figures {
        std::uint64_t checkpoints = 0, failedCheckpoints = 0, failedDeletions = 0;
        std::uint64_t truncations = 0, failedTruncations = 0;
    };

    WriteAheadLog(Host& host, LogOptions options);
    ~WriteAheadLog() override;

    /// Begins a new segment behind what a replay has read.
    Status open(const Replay& replay);
    /// Syncs and closes; a checkpoint that is being made is given up.
    Status close();

    /// Error: `write to WAL: log series: …`. Then nothing of the commit is in the log (but for whole records that
    /// had filled up a segment before).
    Status log(const CommitRecords& records) override;
    void deleted(std::span<const SeriesRef> refs) override;

    /// Writes to a new segment from now on, unless this one has nothing in it.
    Status nextSegment();
    /// Drops the segments whose samples are all older than `mint`, if there are any: their series go into a checkpoint,
    /// which is made in slices, between which the node lives on. `isAlive`: whether the head still has a series.
    void truncate(std::int64_t mint, std::function<bool(SeriesRef)> isAlive);
    /// Removes the same segments and keeps nothing of them: for a log whose series another one knows.
    void dropBefore(std::int64_t mint);
    bool isTruncating() const { return m_checkpoint != nullptr; }

    /// On the disk, checkpoint included.
    std::uint64_t bytes() const;
    /// The newest sample of the oldest segment that is not being written: truncate() with more than it frees space.
    /// noSampleTime if there is none.
    std::int64_t oldestSegmentTime() const;
    SegmentIndex currentSegment() const { return m_writer.index(); }
    /// Behind the last record: see LogTail.
    WalPosition end() const { return {m_writer.index(), m_writer.bytes()}; }
    const Figures& figures() const { return m_figures; }
    const SegmentWriter::Figures& writes() const { return m_writer.figures(); }

private:
    Status addRecords(const CommitRecords& records);
    Status add(const char* what);
    void noteWritten(const CommitRecords& records);
    void sync();
    void syncOrWait();
    void stepCheckpoint();
    void checkpointFailed(const Error& error);
    void checkpointDone();
    void tellTruncated();

    Host& m_host;
    LogOptions m_options;
    SegmentWriter m_writer;
    std::string m_record; ///< kept for its memory
    std::deque<SegmentSpan> m_spans; ///< in order; the last is being written
    std::map<SeriesRef, SegmentIndex> m_deleted; ///< deleted series → the last segment that may know them
    std::unique_ptr<Checkpoint> m_checkpoint;
    Figures m_figures;
    Timer m_syncTimer, m_checkpointTimer;
    Duration m_truncationBegan{};
};

} // namespace halab::tsdb::wal
