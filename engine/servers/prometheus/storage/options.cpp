#include "prometheus/storage/options.h"

#include "base/byte_units.h"
#include "base/durations.h"
#include "base/gotext.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

constexpr long long mebibyte = 1024 * 1024;

void bindBlockFlags(Flags& flags, StorageOptions& options)
{
    flags.prometheusDuration("storage.tsdb.min-block-duration", options.minBlockDuration,
        "Minimum duration of a data block before being persisted. For use in testing. Here: what retention drops at once.");
    flags.prometheusDuration("storage.tsdb.max-block-duration", options.maxBlockDuration,
        "Maximum duration compacted blocks may span. For use in testing. (Defaults to 10% of the retention period.)");
    flags.bytes("storage.tsdb.max-block-chunk-segment-size", options.maxBlockChunkSegmentSizeBytes,
        "The maximum size for a single chunk segment in a block. Has no effect in this version, which writes no blocks.");
    flags.integer("storage.tsdb.head-chunks-write-queue-size", options.headChunksWriteQueueSize,
        "Size of the queue through which head chunks are written to the disk. Has no effect in this version.");
    flags.boolean("storage.tsdb.allow-overlapping-blocks", options.allowOverlappingBlocks,
        "[DEPRECATED] This flag has no effect. Overlapping blocks are enabled by default now.");
}

} // namespace

void bindStorageFlags(Flags& flags, StorageOptions& options)
{
    flags.string("storage.tsdb.path", options.path,
        "Base path for metrics storage. Here: the write-ahead log in its folder wal.");
    flags.bytes("storage.tsdb.wal-segment-size", options.walSegmentSizeBytes,
        "Size at which to split the tsdb WAL segment files. Example: 100MB");
    flags.prometheusDuration("storage.tsdb.retention", options.retentionOld,
        "[DEPRECATED] How long to retain samples in storage. This flag has been deprecated, use "
        "\"storage.tsdb.retention.time\" instead.");
    flags.prometheusDuration("storage.tsdb.retention.time", options.retentionTime,
        "How long to retain samples in storage. When this flag is set it overrides \"storage.tsdb.retention\". If neither "
        "this flag nor \"storage.tsdb.retention\" nor \"storage.tsdb.retention.size\" is set, the retention time defaults "
        "to 15d. Units Supported: y, w, d, h, m, s, ms.");
    flags.bytes("storage.tsdb.retention.size", options.retentionSizeBytes,
        "Maximum number of bytes that can be stored. A unit is required, supported units: B, KB, MB, GB, TB, PB, EB. Ex: "
        "\"512MB\". Based on powers-of-2, so 1KB is 1024B.");
    flags.boolean("storage.tsdb.use-lockfile", options.useLockfile, "Create a lockfile in data directory.");
    flags.boolean("storage.tsdb.wal-compression", options.walCompression, "Compress the tsdb WAL.");
    flags.choice("storage.tsdb.wal-compression-type", options.walCompressionType, {"snappy", "zstd"},
        "Compression algorithm for the tsdb WAL. Since 2.46.");
    bindBlockFlags(flags, options);
}

std::string Retention::toString() const
{
    std::string out = time > Duration::zero() ? formatDuration(time) : std::string();
    if (sizeBytes > 0)
        out += (out.empty() ? "" : " or ") + formatByteUnits(sizeBytes);
    if (percentage > 0)
        out += (out.empty() ? "" : " or ") + goFormatG(percentage) + "%";
    return out;
}

Retention retentionOf(const StorageOptions& options)
{
    const auto time = options.retentionTime == Duration::zero() ? options.retentionOld : options.retentionTime;
    Retention out = options.retentionOfFile.value_or(Retention{.time = time, .sizeBytes = options.retentionSizeBytes});
    if (out == Retention())
        out.time = retentionDefault;
    return out;
}

Status checkStorageOptions(const StorageOptions& options)
{
    const auto segment = options.walSegmentSizeBytes;
    if (segment != 0 && (segment < 10 * mebibyte || segment > 256 * mebibyte))
        return fail(ErrorKind::InvalidInput, "flag 'storage.tsdb.wal-segment-size' must be set between 10MB and 256MB");
    if (const auto chunks = options.maxBlockChunkSegmentSizeBytes; chunks != 0 && chunks < mebibyte)
        return fail(ErrorKind::InvalidInput, "flag 'storage.tsdb.max-block-chunk-segment-size' must be set over 1MB");
    return {};
}

Duration maxBlockDurationOf(const StorageOptions& options)
{
    constexpr Duration most = std::chrono::hours{31 * 24};
    if (options.maxBlockDuration != Duration::zero())
        return options.maxBlockDuration;
    const auto time = retentionOf(options).time;
    return time == Duration::zero() ? most : std::min(most, time / 10);
}

} // namespace halab::prometheus
