#include "tsdb/wal/segment_writer.h"

#include "base/compression.h"
#include "base/hash.h"

#include <algorithm>

namespace halab::tsdb::wal {

SegmentWriter::SegmentWriter(Disk& disk, std::string folder, SegmentOptions options)
    : m_disk(disk), m_folder(std::move(folder)), m_options(options)
{
}

SegmentWriter::~SegmentWriter() = default;

Status SegmentWriter::open(SegmentIndex index)
{
    HALAB_TRY(close());
    auto file = m_disk.openAppend(segmentPath(m_folder, index));
    if (!file)
        return std::unexpected(file.error());
    m_file = std::move(*file);
    m_index = index;
    m_flushed = m_synced = 0;
    return {};
}

/// What is left of a page whose fragments have come to an end is zeros.
void SegmentWriter::fillPage()
{
    if (const auto used = bytes() % pageBytes; used > 0)
        m_buffer.append(pageBytes - used, '\0');
}

/// The original's reckoning: a record that is longer than a whole segment gets one to itself.
bool SegmentWriter::fits(std::size_t recordBytes) const
{
    const auto pages = m_options.segmentBytes / pageBytes;
    const auto page = bytes() / pageBytes;
    if (page >= pages)
        return false;
    return recordBytes <= roomInPage() - fragmentHeaderBytes + (pages - page - 1) * (pageBytes - fragmentHeaderBytes);
}

void SegmentWriter::addFragment(Fragment kind, std::uint8_t flags, std::string_view part)
{
    const auto checksum = crc32c(part);
    const char header[fragmentHeaderBytes] = {static_cast<char>(static_cast<std::uint8_t>(kind) | flags),
        static_cast<char>(part.size() >> 8), static_cast<char>(part.size()), static_cast<char>(checksum >> 24),
        static_cast<char>(checksum >> 16), static_cast<char>(checksum >> 8), static_cast<char>(checksum)};
    m_buffer.append(header, sizeof header);
    m_buffer.append(part);
    ++m_figures.parts;
    m_figures.partBytes += sizeof header + part.size();
    if (roomInPage() < fragmentHeaderBytes)
        fillPage();
}

Status SegmentWriter::add(std::string_view record)
{
    std::uint8_t flags = 0;
    if (m_options.compress) {
        m_compressed.clear();
        if (m_options.isZstd)
            appendZstd(m_compressed, record);
        else
            appendSnappy(m_compressed, record);
        if (!m_compressed.empty() && m_compressed.size() < record.size()) {
            m_figures.savedBytes += record.size() - m_compressed.size();
            record = m_compressed;
            flags = m_options.isZstd ? zstdFlag : snappyFlag;
        }
    }
    if (!fits(record.size()) && bytes() > 0)
        HALAB_TRY(open(m_index + 1));
    for (bool first = true; first || !record.empty(); first = false) {
        const auto part = record.substr(0, roomInPage() - fragmentHeaderBytes);
        record.remove_prefix(part.size());
        const auto kind = record.empty() ? (first ? Fragment::Full : Fragment::Last)
                                         : (first ? Fragment::First : Fragment::Middle);
        addFragment(kind, flags, part);
    }
    return {};
}

Status SegmentWriter::flush()
{
    if (m_isTorn || (!m_file && !m_buffer.empty())) {
        if (auto mended = mend(); !mended) {
            m_buffer.clear();
            return mended;
        }
    }
    if (m_buffer.empty())
        return {};
    if (auto written = m_file->append(m_buffer); !written) {
        ++m_figures.failedWrites;
        m_isTorn = true;
        (void)mend(); // else the next flush tries again
        m_buffer.clear();
        return written;
    }
    const auto before = m_flushed;
    m_flushed += m_buffer.size();
    m_figures.completedPages += m_flushed / pageBytes - before / pageBytes;
    m_figures.pageFlushes += (m_flushed + pageBytes - 1) / pageBytes - before / pageBytes;
    m_buffer.clear();
    return {};
}

/// A record that a full disk cut in two would end every later replay: cut it off before anything comes behind it.
Status SegmentWriter::mend()
{
    m_file.reset();
    const auto path = segmentPath(m_folder, m_index);
    HALAB_TRY(m_disk.truncate(path, m_flushed));
    auto file = m_disk.openAppend(path);
    if (!file)
        return std::unexpected(file.error());
    m_file = std::move(*file);
    m_synced = std::min(m_synced, m_flushed);
    m_isTorn = false;
    return {};
}

Status SegmentWriter::sync()
{
    if (!m_file || isSynced())
        return {};
    HALAB_TRY(m_file->sync());
    m_synced = m_flushed;
    ++m_figures.syncs;
    return {};
}

Status SegmentWriter::close()
{
    if (!m_file && !m_isTorn)
        return {};
    fillPage();
    HALAB_TRY(flush());
    HALAB_TRY(sync());
    m_file.reset();
    return {};
}

} // namespace halab::tsdb::wal
