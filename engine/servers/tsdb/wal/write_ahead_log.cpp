#include "tsdb/wal/write_ahead_log.h"

#include <algorithm>

namespace halab::tsdb::wal {

namespace {

/// What a checkpoint reads at once: a millisecond or two.
constexpr std::size_t checkpointSliceBytes = 512 * 1024;
constexpr Duration checkpointPause = std::chrono::milliseconds{5};
/// A target's labels stand in each of its series: a page of short lines may make a record that is longer than can be
/// read back.
constexpr std::size_t seriesPerRecord = 100'000;

} // namespace

WriteAheadLog::WriteAheadLog(Host& host, LogOptions options)
    : m_host(host)
    , m_options(std::move(options))
    , m_writer(host.disk(), m_options.folder, {m_options.compress, m_options.segmentBytes, m_options.isZstd})
{
}

WriteAheadLog::~WriteAheadLog() = default;

Status WriteAheadLog::open(const Replay& replay)
{
    m_spans.assign(replay.spans().begin(), replay.spans().end());
    if (m_spans.empty() || m_spans.back().index != replay.nextIndex())
        m_spans.push_back({replay.nextIndex()});
    for (const auto& name : m_host.disk().list(m_options.folder))
        if (name.starts_with("checkpoint.") && name.ends_with(".tmp/")) // a kill cut it short
            HALAB_TRY(m_host.disk().removeAll(m_options.folder + "/" + name));
    return m_writer.open(replay.nextIndex());
}

Status WriteAheadLog::close()
{
    m_checkpointTimer.stop();
    m_checkpoint.reset();
    m_syncTimer.stop();
    return m_writer.close();
}

Status WriteAheadLog::add(const char* what)
{
    if (auto added = m_writer.add(m_record); !added)
        return fail(added.error().kind, std::string("log ") + what + ": " + added.error().message);
    return {};
}

// The original's order, so that what refers to a series stands behind it.
Status WriteAheadLog::addRecords(const CommitRecords& records)
{
    for (auto left = records.series; !left.empty();) {
        const auto count = std::min(left.size(), seriesPerRecord);
        encodeSeries(left.first(count), m_record);
        HALAB_TRY(add("series"));
        left = left.subspan(count);
    }
    if (!records.metadata.empty()) {
        encodeMetadata(records.metadata, m_record);
        HALAB_TRY(add("metadata"));
    }
    if (!records.samples.empty()) {
        encodeSamples(records.samples, m_record);
        HALAB_TRY(add("samples"));
    }
    if (!records.exemplars.empty()) {
        encodeExemplars(records.exemplars, m_record);
        HALAB_TRY(add("exemplars"));
    }
    if (!records.tombstones.empty()) {
        encodeTombstones(records.tombstones, m_record);
        HALAB_TRY(add("tombstones"));
    }
    return {};
}

Status WriteAheadLog::log(const CommitRecords& records)
{
    if (records.empty())
        return {};
    auto written = addRecords(records);
    if (written)
        written = m_writer.flush();
    if (!written) {
        m_writer.discard();
        return fail(written.error().kind, "write to WAL: " + written.error().message);
    }
    noteWritten(records);
    syncOrWait();
    if (m_options.written)
        m_options.written(records);
    return {};
}

void WriteAheadLog::noteWritten(const CommitRecords& records)
{
    // A commit that filled a segment may stand in either: the older one is said to reach as far as the newer.
    while (m_spans.back().index < m_writer.index()) {
        extend(m_spans.back(), records);
        m_spans.push_back({m_spans.back().index + 1});
    }
    extend(m_spans.back(), records);
}

void WriteAheadLog::sync()
{
    const Duration began = m_host.clock().elapsed();
    if (const auto synced = m_writer.sync(); !synced)
        m_host.trace().log("error", "tsdb", "sync WAL", {{"err", synced.error().message}});
    if (m_options.synced)
        m_options.synced(m_host.clock().elapsed() - began);
}

void WriteAheadLog::syncOrWait()
{
    if (m_options.syncEvery <= Duration::zero())
        sync();
    else if (!m_syncTimer.isRunning())
        m_syncTimer = m_host.clock().after(m_options.syncEvery, [this] { sync(); });
}

void WriteAheadLog::deleted(std::span<const SeriesRef> refs)
{
    for (const auto ref : refs)
        m_deleted[ref] = m_writer.index();
}

Status WriteAheadLog::nextSegment()
{
    if (m_writer.bytes() == 0)
        return {};
    HALAB_TRY(m_writer.open(m_writer.index() + 1));
    m_spans.push_back({m_writer.index()});
    return {};
}

std::uint64_t WriteAheadLog::bytes() const { return folderBytes(m_host.disk(), m_options.folder); }

std::int64_t WriteAheadLog::oldestSegmentTime() const
{
    auto newest = noSampleTime;
    for (std::size_t i = 0; i + 1 < m_spans.size() && newest == noSampleTime; ++i)
        newest = m_spans[i].maxTime;
    return newest;
}

void WriteAheadLog::truncate(std::int64_t mint, std::function<bool(SeriesRef)> isAlive)
{
    if (m_checkpoint)
        return;
    const SegmentSpan* last = nullptr;
    for (std::size_t i = 0; i + 1 < m_spans.size() && m_spans[i].maxTime < mint; ++i)
        last = &m_spans[i];
    if (last == nullptr)
        return;
    ++m_figures.checkpoints;
    ++m_figures.truncations;
    m_truncationBegan = m_host.clock().elapsed();
    m_host.trace().log("info", "tsdb", "Creating checkpoint",
        {{"from_segment", static_cast<std::int64_t>(m_spans.front().index)},
            {"to_segment", static_cast<std::int64_t>(last->index)}, {"mint", mint}});
    const auto keep = [this, isAlive = std::move(isAlive), until = last->index](SeriesRef ref) {
        if (isAlive(ref))
            return true;
        const auto found = m_deleted.find(ref);
        return found != m_deleted.end() && found->second > until;
    };
    m_checkpoint = std::make_unique<Checkpoint>(m_host.disk(),
        Checkpoint::Plan{
            m_options.folder, last->index, mint, keep, {m_options.compress, m_options.segmentBytes, m_options.isZstd}});
    stepCheckpoint();
}

void WriteAheadLog::dropBefore(std::int64_t mint)
{
    while (m_spans.size() > 1 && m_spans.front().maxTime < mint) {
        ++m_figures.truncations;
        const auto path = segmentPath(m_options.folder, m_spans.front().index);
        if (const auto removed = m_host.disk().remove(path); !removed) {
            ++m_figures.failedTruncations;
            m_host.trace().log("error", "tsdb", "truncating segments failed", {{"err", removed.error().message}});
            return;
        }
        m_spans.pop_front();
    }
}

void WriteAheadLog::stepCheckpoint()
{
    const auto step = m_checkpoint->step(checkpointSliceBytes);
    if (!step)
        return checkpointFailed(step.error());
    if (*step)
        return checkpointDone();
    m_checkpointTimer = m_host.clock().after(checkpointPause, [this] { stepCheckpoint(); });
}

void WriteAheadLog::tellTruncated()
{
    if (m_options.truncated)
        m_options.truncated(m_host.clock().elapsed() - m_truncationBegan);
}

void WriteAheadLog::checkpointFailed(const Error& error)
{
    tellTruncated();
    ++m_figures.failedCheckpoints;
    ++m_figures.failedTruncations;
    m_checkpoint.reset();
    m_host.trace().log("error", "tsdb", "create checkpoint", {{"err", error.message}});
}

void WriteAheadLog::checkpointDone()
{
    tellTruncated();
    const auto last = m_checkpoint->last();
    const auto first = m_spans.front().index;
    if (const auto& left = m_checkpoint->leftOver()) {
        ++m_figures.failedDeletions;
        m_host.trace().log("error", "tsdb", "truncating segments failed", {{"err", left->message}});
    }
    m_checkpoint.reset();
    while (m_spans.front().index <= last)
        m_spans.pop_front();
    std::erase_if(m_deleted, [last](const auto& entry) { return entry.second <= last; });
    m_host.trace().log("info", "tsdb", "WAL checkpoint complete",
        {{"first", static_cast<std::int64_t>(first)}, {"last", static_cast<std::int64_t>(last)}});
}

} // namespace halab::tsdb::wal
