#include "tsdb/wal/log_tail.h"

#include <utility>

namespace halab::tsdb::wal {

LogTail::LogTail(const Disk& disk, std::string folder, LogPlace from)
    : m_disk(disk)
    , m_folder(std::move(folder))
    , m_place(from)
{
}

bool LogTail::next(const LogPlace& end, std::string_view& record)
{
    while (m_place < end) {
        if (!m_reader) {
            m_reader.emplace(m_disk, segmentPath(m_folder, m_place.segment), m_place.offset);
            m_seen = end;
        }
        if (m_reader->next(record)) {
            m_place.offset = m_reader->recordEnd();
            return true;
        }
        const bool isDamaged = m_reader->fault().has_value();
        m_reader.reset();
        if (isDamaged)
            ++m_lostSegments;
        else if (m_seen < end)
            continue; // More was written since the reader was opened.
        // The rest of this segment is page padding, or is unreadable.
        m_place = m_place.segment < end.segment ? LogPlace{m_place.segment + 1, 0} : end;
    }
    return false;
}

} // namespace halab::tsdb::wal
