#pragma once

// Reads a write-ahead log while it is being written. Remote write uses it to consume samples at its own pace.

#include "tsdb/wal/segment_reader.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace halab::tsdb::wal {

/// A record boundary in the write-ahead log.
struct WalPosition {
    SegmentIndex segment = 0;
    std::uint64_t offset = 0;

    auto operator<=>(const WalPosition&) const = default;
};

class LogTail {
public:
    LogTail(const Disk& disk, std::string folder, WalPosition from);

    /// Reads the next record before `end`, the log's current write position. `record` is valid until the next call.
    /// Returns false if there is no further record yet.
    bool next(const WalPosition& end, std::string_view& record);

    const WalPosition& position() const { return m_position; }
    /// Returns the number of segments that could not be read to their end, because they were deleted or are corrupt.
    std::uint64_t lostSegments() const { return m_lostSegments; }

private:
    const Disk& m_disk;
    std::string m_folder;
    WalPosition m_position;
    /// The log's write position when m_reader was opened. The reader may miss later data.
    WalPosition m_endAtReaderOpen;
    std::optional<SegmentReader> m_reader;
    std::uint64_t m_lostSegments = 0;
};

} // namespace halab::tsdb::wal
