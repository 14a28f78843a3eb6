#include "tsdb/wal/replay.h"

#include "base/durations.h"

#include <algorithm>

namespace halab::tsdb::wal {

void extend(SegmentSpan& span, const CommitRecords& records)
{
    auto newest = span.maxTime;
    for (const auto& sample : records.samples)
        newest = std::max(newest, sample.t);
    for (const auto& exemplar : records.exemplars)
        newest = std::max(newest, exemplar.t);
    span.maxTime = newest;
}

Replay::Replay(Host& host, std::string folder, Take take, std::string name)
    : m_host(host), m_folder(std::move(folder)), m_take(std::move(take)), m_name(std::move(name))
{
}

Status Replay::open()
{
    m_startedAt = m_checkpointEndedAt = m_host.clock().elapsed();
    auto segments = listSegments(m_host.disk(), m_folder);
    if (!segments)
        return fail(segments.error().kind, "finding WAL segments: " + segments.error().message);
    SegmentIndex from = 0;
    if (const auto checkpoint = lastCheckpoint(m_host.disk(), m_folder)) {
        auto inside = listSegments(m_host.disk(), checkpoint->path);
        if (!inside)
            return fail(inside.error().kind, "open checkpoint: " + inside.error().message);
        for (const auto index : *inside)
            m_parts.push_back({segmentPath(checkpoint->path, index), std::nullopt});
        from = checkpoint->index + 1;
    }
    // Segments below the checkpoint are left over from a kill before they were removed: they are not read again.
    m_nextIndex = std::max(from, segments->empty() ? 0 : segments->back() + 1);
    m_status = {static_cast<int>(from), static_cast<int>(segments->empty() ? from : segments->back()), 0};
    m_status.current = m_status.min;
    for (const auto index : *segments)
        if (index >= from)
            m_parts.push_back({segmentPath(m_folder, index), index});
    if (m_name == "WAL")
        m_host.trace().log("info", "tsdb", "Replaying WAL, this may take a while");
    return {};
}

Status Replay::makeNextSegment()
{
    const auto path = segmentPath(m_folder, m_nextIndex);
    auto made = m_host.disk().openAppend(path);
    if (!made)
        return std::unexpected(made.error());
    m_parts.push_back({path, m_nextIndex});
    m_status.max = static_cast<int>(m_nextIndex);
    return {};
}

void Replay::openPart()
{
    const auto& part = m_parts[m_part];
    m_reader = std::make_unique<SegmentReader>(m_host.disk(), part.path);
    if (!part.segment)
        return;
    m_spans.push_back({*part.segment});
    m_status.current = static_cast<int>(*part.segment);
}

void Replay::endPart()
{
    m_reader.reset();
    const auto& part = m_parts[m_part++];
    if (part.segment) {
        m_host.trace().log("info", "tsdb", m_name + " segment loaded",
            {{"segment", static_cast<std::int64_t>(*part.segment)},
                {"maxSegment", static_cast<std::int64_t>(m_status.max)}});
        return;
    }
    if (m_part == m_parts.size() || m_parts[m_part].segment) {
        m_checkpointEndedAt = m_host.clock().elapsed();
        m_host.trace().log("info", "tsdb", "WAL checkpoint loaded");
    }
}

void Replay::damaged(const Error& what, std::uint64_t keepBytes)
{
    m_fault = what;
    if (what.kind == ErrorKind::InvalidInput)
        m_fault->message = "corruption in segment " + m_parts[m_part].path + " at "
            + std::to_string(m_reader->offset()) + ": " + what.message;
    m_keepBytes = keepBytes;
    m_reader.reset();
}

bool Replay::step(std::size_t bytes)
{
    std::uint64_t read = 0;
    while (!m_fault && m_part < m_parts.size() && read < bytes) {
        if (!m_reader)
            openPart();
        const auto before = m_reader->offset();
        std::string_view record;
        const bool hasRecord = m_reader->next(record);
        read += m_reader->offset() - before;
        if (hasRecord) {
            if (const auto decoded = m_decoder.decode(record); !decoded) {
                damaged(decoded.error(), m_reader->recordStart());
                break;
            }
            const auto records = m_decoder.records();
            if (m_parts[m_part].segment)
                extend(m_spans.back(), records);
            if (!records.empty())
                m_take(records);
        } else if (m_reader->fault()) {
            damaged(*m_reader->fault(), m_reader->recordEnd());
        } else {
            endPart();
        }
    }
    return m_fault || m_part == m_parts.size();
}

// The order matters to a kill in the midst of it: as long as the damaged segment is not cut, the next start comes
// here again.
Status Replay::repair()
{
    // What could not be read may be whole.
    if (m_fault->kind != ErrorKind::InvalidInput)
        return fail(m_fault->kind, "cannot handle error: " + m_fault->message);
    auto& disk = m_host.disk();
    auto& trace = m_host.trace();
    const auto damaged = m_parts[m_part];
    trace.log("warn", "tsdb", "Starting corruption repair",
        {{"segment", damaged.path}, {"offset", static_cast<std::int64_t>(m_keepBytes)}});
    trace.log("warn", "tsdb", "Deleting all segments newer than corrupted segment", {{"segment", damaged.path}});
    for (auto last = m_parts.size(); last-- > m_part + 1;) {
        if (m_parts[last].segment.has_value() != damaged.segment.has_value())
            continue;
        HALAB_TRY(disk.remove(m_parts[last].path));
        m_parts.erase(m_parts.begin() + static_cast<std::ptrdiff_t>(last));
    }
    trace.log("warn", "tsdb", "Rewrite corrupted segment", {{"segment", damaged.path}});
    HALAB_TRY(disk.truncate(damaged.path, m_keepBytes));
    m_fault.reset();
    if (damaged.segment)
        m_nextIndex = *damaged.segment + 1;
    endPart();
    trace.log("info", "tsdb", "Successfully repaired WAL");
    return {};
}

void Replay::logEnd() const
{
    const auto now = m_host.clock().elapsed();
    m_host.trace().log("info", "tsdb", "WAL replay completed",
        {{"checkpoint_replay_duration", formatGoDuration(m_checkpointEndedAt - m_startedAt)},
            {"wal_replay_duration", formatGoDuration(now - m_checkpointEndedAt)},
            {"total_replay_duration", formatGoDuration(now - m_startedAt)}});
}

} // namespace halab::tsdb::wal
