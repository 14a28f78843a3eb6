#pragma once

// Reads the records of one segment, up to its end or to the first that is damaged.

#include "tsdb/wal/segments.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::tsdb::wal {

/// Bounds of a record: as it stands in the segment, and uncompressed. Far above what a scrape makes.
inline constexpr std::size_t recordBytesMax = 256 * 1024 * 1024;

class SegmentReader {
public:
    /// `from`: where a record begins.
    SegmentReader(const Disk& disk, std::string path, std::uint64_t from = 0);

    /// The next record, valid until the next call. False at the end, or where damage ends the reading (see fault()).
    bool next(std::string_view& record);

    /// What is damaged, in the original's words: `unexpected checksum 1f, expected 2e`, `last record is torn`.
    const std::optional<Error>& fault() const { return m_fault; }
    /// How far the segment has been read.
    std::uint64_t offset() const { return m_blockAt + m_at; }
    /// Where the last record that was handed out ends, and the one before it: what stays when the segment is cut.
    std::uint64_t recordEnd() const { return m_recordEnd; }
    std::uint64_t recordStart() const { return m_recordStart; }

private:
    enum class Step { Record, Fragment, Page, Fault };

    bool loadBlock();
    Step readFragment(std::string_view& record);
    Step skipPage();
    Step takeFragment(std::uint8_t head, std::string_view part, std::string_view& record);
    Step plainRecord(std::uint8_t head, std::string_view& record);
    Step faulty(std::string what);

    const Disk& m_disk;
    std::string m_path;
    std::string m_block;          ///< whole pages, the last filled up with zeros
    std::uint64_t m_blockAt = 0;  ///< where the block begins in the file
    std::size_t m_at = 0;         ///< in the block
    std::size_t m_skip = 0;       ///< of the first block
    bool m_isEnd = false;         ///< no more blocks behind this one
    bool m_isInside = false;      ///< of a record whose last fragment has not come
    std::string m_parts;          ///< of a record in several fragments
    std::string m_plain;
    std::uint64_t m_recordStart = 0, m_recordEnd = 0;
    std::optional<Error> m_fault;
};

} // namespace halab::tsdb::wal
