#include "tsdb/wal/log_tail.h"

#include <utility>

namespace halab::tsdb::wal {

LogTail::LogTail(const Disk& disk, std::string folder, WalPosition from)
    : m_disk(disk)
    , m_folder(std::move(folder))
    , m_position(from)
{
}

bool LogTail::next(const WalPosition& end, std::string_view& record)
{
    while (m_position < end) {
        if (!m_reader) {
            m_reader.emplace(m_disk, segmentPath(m_folder, m_position.segment), m_position.offset);
            m_endAtReaderOpen = end;
        }
        if (m_reader->next(record)) {
            m_position.offset = m_reader->recordEnd();
            return true;
        }
        const bool isDamaged = m_reader->fault().has_value();
        m_reader.reset();
        if (isDamaged)
            ++m_lostSegments;
        else if (m_endAtReaderOpen < end)
            continue; // More was written since the reader was opened.
        // The rest of this segment is page padding, or is unreadable.
        m_position = m_position.segment < end.segment ? WalPosition{m_position.segment + 1, 0} : end;
    }
    return false;
}

} // namespace halab::tsdb::wal
