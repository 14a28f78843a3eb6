#pragma once

// Makes a checkpoint: of the segments up to one, and of the checkpoint before, what is still needed goes into a folder
// of its own, so that they can be removed. Works in slices. Source: Prometheus 2.42 tsdb/wlog/checkpoint.go.

#include "tsdb/wal/records.h"
#include "tsdb/wal/segment_reader.h"
#include "tsdb/wal/segment_writer.h"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace halab::tsdb::wal {

class Checkpoint {
public:
    struct Plan {
        std::string folder;     ///< of the log
        SegmentIndex last = 0;  ///< the newest segment that it takes in; not the one being written
        std::int64_t mint = 0;  ///< samples, exemplars and tombstones that end before it are dropped
        std::function<bool(SeriesRef)> keep; ///< whether a series is still needed
        SegmentOptions options;
    };

    Checkpoint(Disk& disk, Plan plan);

    /// Reads about `bytes`; true when the checkpoint stands and everything that it replaces is gone. A kill at any time
    /// leaves a log that replays to the same. Error: it is given up, and the log is as it was.
    Result<bool> step(std::size_t bytes);

    SegmentIndex last() const { return m_plan.last; }
    /// What could not be removed after all was done; it is removed the next time.
    const std::optional<Error>& leftOver() const { return m_leftOver; }

private:
    Status begin();
    Result<bool> advance(std::size_t bytes);
    Status takeRecord(std::string_view record);
    Status writeMetadata();
    Status write();
    Status finish();
    Status removeReplaced();
    std::string temporaryPath() const;

    Disk& m_disk;
    Plan m_plan;
    bool m_hasBegun = false;
    std::vector<std::string> m_inputs; ///< paths of segments
    std::size_t m_input = 0;
    std::unique_ptr<SegmentReader> m_reader;
    RecordDecoder m_decoder;
    SegmentWriter m_writer;
    std::string m_record;
    std::map<SeriesRef, LoggedMetadata> m_metadata; ///< the newest of each series
    std::optional<Error> m_leftOver;
};

} // namespace halab::tsdb::wal
