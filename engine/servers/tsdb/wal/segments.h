#pragma once

// A write-ahead log on disk: a folder of numbered segments, and at most one checkpoint that stands for the segments
// before them. Source: Prometheus 2.42 tsdb/wlog.
//
//     wal/checkpoint.00000004/00000000    segments of its own, for what segments 0 to 4 held
//     wal/00000005
//     wal/00000006                        being written

#include "host/disk.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace halab::tsdb::wal {

/// A segment is a row of pages; a record is cut into fragments that do not cross from one page into the next.
inline constexpr std::size_t pageBytes = 32 * 1024;
/// kind (1) and length (2) and CRC-32C (4) of the bytes that follow, most significant byte first
inline constexpr std::size_t fragmentHeaderBytes = 7;
inline constexpr std::uint64_t segmentBytesDefault = 128ULL * 1024 * 1024;

/// The low bits of a fragment's first byte.
enum class Fragment : std::uint8_t { PageEnd = 0, Full = 1, First = 2, Middle = 3, Last = 4 };
inline constexpr std::uint8_t fragmentKindMask = 7;
/// One of them is set on every fragment of a record that was compressed.
inline constexpr std::uint8_t snappyFlag = 8, zstdFlag = 16; // the second since 2.46

using SegmentIndex = std::uint32_t;

/// "wal/00000003"
std::string segmentPath(const std::string& folder, SegmentIndex index);

/// In ascending order; files that are not named as segments are not looked at. Error: `segments are not sequential`.
Result<std::vector<SegmentIndex>> listSegments(const Disk& disk, const std::string& folder);

struct CheckpointFolder {
    SegmentIndex index = 0; ///< the last segment that it stands for
    std::string path;
};
/// "wal/checkpoint.00000003"
CheckpointFolder checkpointFolder(const std::string& folder, SegmentIndex index);
/// In ascending order. Unfinished ones (.tmp) are none.
std::vector<CheckpointFolder> listCheckpoints(const Disk& disk, const std::string& folder);
std::optional<CheckpointFolder> lastCheckpoint(const Disk& disk, const std::string& folder);

/// Bytes of all segments and checkpoints.
std::uint64_t folderBytes(const Disk& disk, const std::string& folder);

} // namespace halab::tsdb::wal
