#include "prometheus/storage/storage.h"

#include "host/vocabulary.h"
#include "prometheus/storage/retention.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

/// Replayed before the node's start returns: a lab's node is ready at once.
constexpr std::size_t firstSliceBytes = 16 * 1024 * 1024;
/// Replayed at once afterwards: some tens of milliseconds.
constexpr std::size_t sliceBytes = 1024 * 1024;
constexpr Duration maintenanceInterval = std::chrono::minutes{1};
/// A segment holds no more time than this, so that what retention drops can leave the disk.
constexpr Duration segmentTimeMin = std::chrono::minutes{1};

/// A block's folder is named by a ULID.
bool isBlockName(std::string_view name)
{
    constexpr std::string_view crockford = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    return name.size() == 27 && name.back() == '/'
        && name.find_first_not_of(crockford) == name.size() - 1;
}

Status openingFailed(const Status& status)
{
    return status ? status : fail(status.error().kind, "opening storage failed: " + status.error().message);
}

} // namespace

Storage::Storage(Host& host, const StorageOptions& options, tsdb::Head& head, exposition::Registry& metrics)
    : m_host(host), m_options(options), m_head(head)
    , m_headTruncationTime(metrics.summary(
          "prometheus_tsdb_head_gc_duration_seconds", "Runtime of garbage collection in the head block.", {}))
    , m_logTruncationTime(
          metrics.summary("prometheus_tsdb_wal_truncate_duration_seconds", "Duration of WAL truncation.", {}))
    , m_logSyncTime(metrics.summary(
          "prometheus_tsdb_wal_fsync_duration_seconds", "Duration of write log fsync.", {0.5, 0.9, 0.99}))
    , m_metrics(metrics)
    , m_maintenance(host)
{
    declareMetrics(metrics);
}

Storage::~Storage()
{
    m_head.setLog(nullptr);
    m_head.setLateLog(nullptr);
}

std::string Storage::within(const char* name) const
{
    return m_options.path + (m_options.path.ends_with('/') ? "" : "/") + name;
}

Status Storage::open(std::function<void(const Status&)> done)
{
    m_done = std::move(done);
    m_startedAt = m_host.clock().elapsed();
    m_host.trace().log("info", "", "Starting TSDB ...");
    HALAB_TRY(checkStorageOptions(m_options));
    HALAB_TRY(openingFailed(lock()));
    tellWhatIsNotRead();
    m_replay = std::make_unique<tsdb::wal::Replay>(
        m_host, logFolder(), [this](const tsdb::CommitRecords& records) { m_head.replay(records); });
    HALAB_TRY(openingFailed(m_replay->open()));
    HALAB_TRY(openingFailed(m_replay->makeNextSegment()));
    m_replayStatus = m_replay->status();
    if (m_replay->step(firstSliceBytes))
        return openingFailed(replaySlice());
    replayLater();
    return {};
}

Status Storage::lock()
{
    if (!m_options.useLockfile)
        return {};
    const auto path = within("lock");
    const bool wasThere = m_host.disk().exists(path);
    if (wasThere)
        m_host.trace().log(
            "warn", "tsdb", "A lockfile from a previous execution already existed. It was replaced", {{"file", path}});
    m_cleanStart = wasThere ? 0 : 1;
    auto lock = m_host.disk().lock(path);
    if (!lock)
        return fail(lock.error().kind, "lock DB directory: " + lock.error().message);
    m_lock = std::move(*lock);
    return {};
}

/// A folder that a real Prometheus left may hold more than we read: say so, once and clearly.
void Storage::tellWhatIsNotRead()
{
    std::int64_t blocks = 0;
    for (const auto& name : m_host.disk().list(m_options.path))
        blocks += isBlockName(name);
    auto& trace = m_host.trace();
    if (blocks > 0)
        trace.log("warn", "tsdb",
            "This version does not read blocks, so queries do not show their samples. The blocks stay on the disk",
            {{"blocks", blocks}});
    if (!m_host.disk().list(within("chunks_head")).empty())
        trace.log("info", "tsdb", "Memory-mapped chunks are not read: the write-ahead log has the same samples");
}

/// One slice, and what follows at its end.
Status Storage::replaySlice()
{
    while (m_replay->step(sliceBytes)) {
        if (!m_replay->fault())
            return finishReplay();
        HALAB_TRY(repair());
    }
    m_replayStatus = m_replay->status();
    replayLater();
    return {};
}

void Storage::replayLater()
{
    m_slice = m_host.clock().after(Duration::zero(), [this] {
        const auto slice = openingFailed(replaySlice());
        if (!slice || m_isOpen)
            m_done(slice);
    });
}

Status Storage::repair()
{
    ++m_corruptions;
    const auto fault = m_replay->fault()->message;
    m_host.trace().log("warn", "tsdb", "Encountered WAL read error, attempting repair", {{"err", fault}});
    if (const auto repaired = m_replay->repair(); !repaired)
        return fail(repaired.error().kind, "repair corrupted WAL: " + repaired.error().message);
    m_host.trace().record(kind::walRepaired, {{"error", fault}});
    return {};
}

Status Storage::finishReplay()
{
    m_replayStatus = m_replay->status();
    m_replay->logEnd();
    auto& trace = m_host.trace();
    if (const auto unknown = m_head.unknownReferences(); unknown > 0)
        trace.log("warn", "tsdb", "Unknown series references", {{"records", static_cast<std::int64_t>(unknown)}});
    if (const auto skipped = m_replay->skippedRecords(); skipped > 0)
        trace.log("warn", "tsdb", "Records that this version does not know were skipped (native histograms)",
            {{"records", static_cast<std::int64_t>(skipped)}});
    auto options = logOptions(logFolder(), m_logSyncTime);
    options.written = [this](const tsdb::CommitRecords& records) {
        if (m_logged)
            m_logged(records);
    };
    m_log = std::make_unique<tsdb::wal::WriteAheadLog>(m_host, std::move(options));
    HALAB_TRY(m_log->open(*m_replay));
    m_replay.reset();
    m_head.setLog(m_log.get());
    if (!m_host.disk().list(lateLogFolder()).empty())
        HALAB_TRY(openLateLog());
    m_isOpen = true;
    m_segmentSince = m_host.clock().elapsed();
    m_replaySeconds = seconds(m_segmentSince - m_startedAt);
    m_maintenance.start(maintenanceInterval, [this] { maintain(); });
    const auto stats = m_head.stats();
    if (stats.series > 0)
        trace.record(kind::walReplayed, {{"series", static_cast<std::int64_t>(stats.series)}});
    trace.log("info", "", "TSDB started");
    maintain(); // the log's oldest segment may reach further back than what was kept
    return {};
}

/// The oldest time that stays.
std::int64_t Storage::retentionLimit()
{
    const auto stats = m_head.stats();
    const auto retention = retentionOf(m_options);
    const auto range = m_options.minBlockDuration;
    const auto blockEnd = newestBlockEnd(stats.minTime, stats.maxTime, range);
    auto limit = timeRetentionLimit(blockEnd, range, retention.time);
    // Where a clock has jumped ahead there is no block between: the newest is the one before.
    if (limit > stats.minTime)
        limit = timeRetentionLimit(blockEndOf(m_head.newestBefore(blockEnd), range), range, retention.time);
    if (limit > stats.minTime)
        ++m_timeRetentions;
    if (blockEnd == nothingToDrop || retention.sizeBytes == 0 || retention.percentage > 0
        || m_log->bytes() <= static_cast<std::uint64_t>(retention.sizeBytes))
        return limit;
    const auto oldest = m_log->oldestSegmentTime();
    if (oldest == tsdb::wal::noSampleTime || oldest >= blockEnd || oldest < limit)
        return limit;
    ++m_sizeRetentions;
    return oldest + 1;
}

tsdb::wal::LogOptions Storage::logOptions(std::string folder, exposition::Summary& syncTime)
{
    const auto segmentBytes = m_options.walSegmentSizeBytes > 0
        ? static_cast<std::uint64_t>(m_options.walSegmentSizeBytes) / tsdb::wal::pageBytes * tsdb::wal::pageBytes
        : tsdb::wal::segmentBytesDefault;
    return {std::move(folder), m_options.walCompression, segmentBytes, m_options.walSyncEvery,
        [&syncTime](Duration took) { syncTime.observe(seconds(took)); },
        [this](Duration took) { m_logTruncationTime.observe(seconds(took)); }, {},
        m_options.walCompressionType == "zstd"};
}

/// Its samples fit into a window of time, so that it is read at once. What is damaged is cut away as in the other log.
Status Storage::openLateLog()
{
    tsdb::wal::Replay replay(
        m_host, lateLogFolder(), [this](const tsdb::CommitRecords& records) { m_head.replayLate(records); }, "WBL");
    HALAB_TRY(replay.open());
    HALAB_TRY(replay.makeNextSegment());
    while (!replay.step(sliceBytes) || replay.fault())
        if (replay.fault()) {
            ++m_corruptions;
            HALAB_TRY(replay.repair());
        }
    auto& syncTime = m_metrics.summary(
        "prometheus_tsdb_out_of_order_wbl_fsync_duration_seconds", "Duration of write log fsync.", {0.5, 0.9, 0.99});
    m_lateLog = std::make_unique<tsdb::wal::WriteAheadLog>(m_host, logOptions(lateLogFolder(), syncTime));
    HALAB_TRY(m_lateLog->open(replay));
    m_head.setLateLog(m_lateLog.get());
    return {};
}

Status Storage::setOutOfOrderWindow(Duration window)
{
    if (window > Duration::zero() && !m_lateLog && m_isOpen)
        HALAB_TRY(openLateLog());
    m_head.setOutOfOrderWindow(window / std::chrono::milliseconds{1});
    return {};
}

// The original's order: memory first, then the log, whose checkpoint asks the head which series are left.
void Storage::maintain()
{
    const auto now = m_host.clock().elapsed();
    const auto retention = retentionOf(m_options);
    const auto segmentTime = retention.time == Duration::zero()
        ? m_options.minBlockDuration
        : std::clamp(retention.time / 10, segmentTimeMin, std::max(segmentTimeMin, m_options.minBlockDuration));
    if (now - m_segmentSince >= segmentTime) {
        m_segmentSince = now;
        for (auto* const log : {m_log.get(), m_lateLog.get()})
            if (const auto next = log ? log->nextSegment() : Status{}; !next)
                m_host.trace().log("error", "tsdb", "next segment", {{"err", next.error().message}});
    }
    const auto limit = m_ownLimit ? m_ownLimit() : retentionLimit();
    if (limit == nothingToDrop || m_log->isTruncating())
        return;
    const Duration began = m_host.clock().elapsed();
    m_head.truncate(limit);
    ++m_headTruncations;
    m_headTruncationTime.observe(seconds(m_host.clock().elapsed() - began));
    m_log->truncate(limit, [this](tsdb::SeriesRef ref) { return m_head.contains(ref); });
    if (m_lateLog)
        m_lateLog->dropBefore(limit);
}

void Storage::close()
{
    m_slice.stop();
    m_maintenance.stop();
    m_replay.reset();
    m_head.setLog(nullptr);
    m_head.setLateLog(nullptr);
    for (auto* const log : {m_log.get(), m_lateLog.get()})
        if (const auto closed = log ? log->close() : Status{}; !closed)
            m_host.trace().log("error", "tsdb", "closing WAL", {{"err", closed.error().message}});
    m_isOpen = false;
    if (m_lock) {
        m_lock.reset();
        (void)m_host.disk().remove(within("lock"));
    }
}

} // namespace halab::prometheus
