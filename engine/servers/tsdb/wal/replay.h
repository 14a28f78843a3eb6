#pragma once

// Reads a log back at the start: the last checkpoint, then every segment behind it, in slices so that the node can
// answer meanwhile. Damage ends the replay; repair() cuts it away. Source: Prometheus 2.42 tsdb/head.go, head_wal.go.

#include "host/host.h"
#include "tsdb/wal/records.h"
#include "tsdb/wal/segment_reader.h"

#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::tsdb::wal {

inline constexpr std::int64_t noSampleTime = std::numeric_limits<std::int64_t>::min();

/// What is known of a segment without reading it.
struct SegmentSpan {
    SegmentIndex index = 0;
    std::int64_t maxTime = noSampleTime; ///< of samples, exemplars and tombstones
};

/// Where a record of this time reaches in a segment.
void extend(SegmentSpan& span, const CommitRecords& records);

/// /api/v1/status/walreplay
struct ReplayStatus {
    int min = 0, max = 0, current = 0; ///< segments
};

class Replay {
public:
    using Take = std::function<void(const CommitRecords&)>;

    /// `name`: as log lines call it, WAL or WBL, the log of late samples.
    Replay(Host& host, std::string folder, Take take, std::string name = "WAL");

    /// Finds out what there is. Error: `segments are not sequential`, or what the disk says.
    Status open();
    /// Makes the empty segment that will be written to, which counts among those to read. Before the first step.
    Status makeNextSegment();
    /// Reads about `bytes` of the log; true when it has come to the end, or to damage (see fault()).
    bool step(std::size_t bytes);

    const ReplayStatus& status() const { return m_status; }
    /// `corruption in segment wal/00000003 at 12345: unexpected checksum …`
    const std::optional<Error>& fault() const { return m_fault; }
    /// Cuts the damaged segment behind its last whole record and removes those behind it; in a checkpoint only
    /// what is damaged goes. What was replayed stays valid. Then the replay goes on if something is left to read.
    /// Error: `cannot handle error: …` if the disk did not read; then nothing is cut.
    Status repair();

    /// Of the segments that were read, without the checkpoint.
    const std::vector<SegmentSpan>& spans() const { return m_spans; }
    /// The index of the segment to write to next: never one that is there.
    SegmentIndex nextIndex() const { return m_nextIndex; }
    std::uint64_t skippedRecords() const { return m_decoder.skipped(); }
    /// One log line, as the original's.
    void logEnd() const;

private:
    struct Part {
        std::string path;
        std::optional<SegmentIndex> segment; ///< none: of the checkpoint
    };

    void openPart();
    void endPart();
    void damaged(const Error& what, std::uint64_t keepBytes);

    Host& m_host;
    std::string m_folder;
    Take m_take;
    std::string m_name;
    RecordDecoder m_decoder;
    std::vector<Part> m_parts;
    std::size_t m_part = 0;
    std::unique_ptr<SegmentReader> m_reader;
    ReplayStatus m_status;
    std::vector<SegmentSpan> m_spans;
    SegmentIndex m_nextIndex = 0;
    std::optional<Error> m_fault;
    std::uint64_t m_keepBytes = 0; ///< of the damaged segment
    Duration m_startedAt{}, m_checkpointEndedAt{};
};

} // namespace halab::tsdb::wal
