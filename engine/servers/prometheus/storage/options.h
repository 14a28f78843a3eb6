#pragma once

// The flags --storage.*, and what they come to. Source: Prometheus 2.42 cmd/prometheus/main.go.

#include "base/flags.h"
#include "base/time.h"

#include <cstdint>
#include <optional>
#include <string>

namespace halab::prometheus {

struct Retention {
    Duration time{};             ///< 0 = none
    std::int64_t sizeBytes = 0;  ///< 0 = none
    double percentage = 0; ///< of the disk; only shown
    /// "15d", "2d or 1GiB512MiB": /api/v1/status/runtimeinfo
    std::string toString() const;

    bool operator==(const Retention&) const = default;
};

struct StorageOptions {
    std::string path = "data/";
    Duration retentionTime{}, retentionOld{}; ///< 0 = not given; the old flag is --storage.tsdb.retention
    long long retentionSizeBytes = 0;         ///< 0 = not given
    std::optional<Retention> retentionOfFile; ///< no flag: of the configuration that is in force
    bool walCompression = true;
    std::string walCompressionType = "snappy"; ///< or zstd, since 2.46
    long long walSegmentSizeBytes = 0; ///< 0 = 128 MiB
    bool useLockfile = false;
    Duration minBlockDuration = std::chrono::hours{2};
    Duration maxBlockDuration{}; ///< 0 = a tenth of the retention, at most 31 days
    // Of blocks and memory-mapped chunks, which are not written here: taken and checked.
    long long maxBlockChunkSegmentSizeBytes = 0;
    long long headChunksWriteQueueSize = 0;
    bool allowOverlappingBlocks = true;

    /// No flag: at the latest so long after a commit the log is synced; 0 = with the commit, as the hosts of a lab,
    /// whose kill is a loss of power, need it.
    Duration walSyncEvery{};
};

void bindStorageFlags(Flags& flags, StorageOptions& options);

/// The file wins over the flags, and the new flag over the old one; without any it is 15 days.
Retention retentionOf(const StorageOptions& options);
inline constexpr Duration retentionDefault = std::chrono::hours{15 * 24};

/// `flag 'storage.tsdb.wal-segment-size' must be set between 10MB and 256MB`
Status checkStorageOptions(const StorageOptions& options);
/// --storage.tsdb.max-block-duration as the original sets it where it is not given.
Duration maxBlockDurationOf(const StorageOptions& options);

} // namespace halab::prometheus
