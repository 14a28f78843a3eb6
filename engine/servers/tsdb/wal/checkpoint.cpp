#include "tsdb/wal/checkpoint.h"

namespace halab::tsdb::wal {

Checkpoint::Checkpoint(Disk& disk, Plan plan)
    : m_disk(disk), m_plan(std::move(plan)), m_writer(disk, temporaryPath(), m_plan.options)
{
}

std::string Checkpoint::temporaryPath() const { return checkpointFolder(m_plan.folder, m_plan.last).path + ".tmp"; }

Status Checkpoint::begin()
{
    SegmentIndex from = 0;
    if (const auto before = lastCheckpoint(m_disk, m_plan.folder)) {
        auto inside = listSegments(m_disk, before->path);
        if (!inside)
            return std::unexpected(inside.error());
        for (const auto index : *inside)
            m_inputs.push_back(segmentPath(before->path, index));
        from = before->index + 1;
    }
    auto segments = listSegments(m_disk, m_plan.folder);
    if (!segments)
        return std::unexpected(segments.error());
    for (const auto index : *segments)
        if (index >= from && index <= m_plan.last)
            m_inputs.push_back(segmentPath(m_plan.folder, index));
    HALAB_TRY(m_disk.removeAll(temporaryPath())); // of one that a kill cut short
    return m_writer.open(0);
}

Result<bool> Checkpoint::step(std::size_t bytes)
{
    auto isDone = advance(bytes);
    if (!isDone)
        (void)m_disk.removeAll(temporaryPath()); // the disk may be full because of it
    return isDone;
}

Result<bool> Checkpoint::advance(std::size_t bytes)
{
    if (!m_hasBegun) {
        m_hasBegun = true;
        HALAB_TRY(begin());
    }
    std::uint64_t read = 0;
    while (read < bytes && m_input < m_inputs.size()) {
        if (!m_reader)
            m_reader = std::make_unique<SegmentReader>(m_disk, m_inputs[m_input]);
        const auto before = m_reader->offset();
        std::string_view record;
        const bool hasRecord = m_reader->next(record);
        read += m_reader->offset() - before;
        if (hasRecord) {
            HALAB_TRY(takeRecord(record));
        } else if (m_reader->fault()) {
            return fail(m_reader->fault()->kind, "read segments: " + m_reader->fault()->message);
        } else {
            m_reader.reset();
            ++m_input;
        }
    }
    HALAB_TRY(m_writer.flush());
    if (m_input < m_inputs.size())
        return false;
    HALAB_TRY(finish());
    return true;
}

Status Checkpoint::write() { return m_writer.add(m_record); }

Status Checkpoint::takeRecord(std::string_view record)
{
    HALAB_TRY(m_decoder.decode(record));
    const auto records = m_decoder.records();
    const auto keepNew = [&](const auto& entries, auto isNew, auto encode) -> Status {
        if (entries.empty())
            return {};
        std::vector<std::remove_cvref_t<decltype(entries.front())>> kept;
        for (const auto& entry : entries)
            if (isNew(entry))
                kept.push_back(entry);
        if (kept.empty())
            return {};
        encode(kept, m_record);
        return write();
    };
    const auto mint = m_plan.mint;
    HALAB_TRY(keepNew(records.series, [&](const auto& s) { return m_plan.keep(s.ref); }, encodeSeries));
    HALAB_TRY(keepNew(records.samples, [&](const auto& s) { return s.t >= mint; }, encodeSamples));
    HALAB_TRY(keepNew(records.tombstones, [&](const auto& s) { return s.maxt >= mint; }, encodeTombstones));
    HALAB_TRY(keepNew(records.exemplars, [&](const auto& s) { return s.t >= mint; }, encodeExemplars));
    for (const auto& entry : records.metadata)
        if (m_plan.keep(entry.ref))
            m_metadata[entry.ref] = entry;
    return {};
}

Status Checkpoint::writeMetadata()
{
    if (m_metadata.empty())
        return {};
    std::vector<LoggedMetadata> all;
    for (auto& [ref, entry] : m_metadata)
        all.push_back(std::move(entry));
    encodeMetadata(all, m_record);
    return write();
}

// First the new one stands, whole and synced; then what it replaces goes, the oldest first, so that what is left after a
// kill is always in one row.
Status Checkpoint::finish()
{
    HALAB_TRY(writeMetadata());
    HALAB_TRY(m_writer.close());
    const auto done = checkpointFolder(m_plan.folder, m_plan.last);
    HALAB_TRY(m_disk.removeAll(done.path));
    HALAB_TRY(m_disk.rename(temporaryPath(), done.path));
    if (const auto removed = removeReplaced(); !removed)
        m_leftOver = removed.error();
    return {};
}

/// Ends at the first that cannot be removed: a log with a gap would not open again.
Status Checkpoint::removeReplaced()
{
    const auto segments = listSegments(m_disk, m_plan.folder);
    HALAB_TRY(segments);
    for (const auto index : *segments)
        if (index <= m_plan.last)
            HALAB_TRY(m_disk.remove(segmentPath(m_plan.folder, index)));
    for (const auto& checkpoint : listCheckpoints(m_disk, m_plan.folder))
        if (checkpoint.index < m_plan.last)
            HALAB_TRY(m_disk.removeAll(checkpoint.path));
    return {};
}

} // namespace halab::tsdb::wal
