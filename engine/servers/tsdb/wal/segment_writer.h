#pragma once

// Writes records into segments, in Prometheus' format (see segments.h).

#include "tsdb/wal/segments.h"

#include <memory>
#include <string>
#include <string_view>

namespace halab::tsdb::wal {

struct SegmentOptions {
    bool compress = true;
    std::uint64_t segmentBytes = segmentBytesDefault; ///< a multiple of the page
    bool isZstd = false; ///< what compresses; else snappy, which every release reads
};

class SegmentWriter {
public:
    /// Counted since the start.
    struct Figures {
        std::uint64_t pageFlushes = 0, completedPages = 0, syncs = 0, failedWrites = 0;
        std::uint64_t parts = 0, partBytes = 0; ///< of records, with their headers
        std::uint64_t savedBytes = 0; ///< by compression
    };

    SegmentWriter(Disk& disk, std::string folder, SegmentOptions options);
    ~SegmentWriter();

    /// Makes the segment and writes there from now on. The one before is filled up to its page, synced and closed.
    Status open(SegmentIndex index);

    /// A record of at least one byte. It stays here until flush(), but for what a full segment takes with it.
    Status add(std::string_view record);
    /// Hands everything added to the disk. If that fails the segment ends where it ended after the last flush, and what
    /// was added since is gone.
    Status flush();
    /// Forgets what was added since the last flush.
    void discard() { m_buffer.clear(); }
    /// What was flushed survives a kill.
    Status sync();
    /// Fills up the page, syncs and closes.
    Status close();

    SegmentIndex index() const { return m_index; }
    /// Of this segment, what is added included.
    std::uint64_t bytes() const { return m_flushed + m_buffer.size(); }
    bool isSynced() const { return m_synced == m_flushed; }
    const Figures& figures() const { return m_figures; }

private:
    std::size_t roomInPage() const { return pageBytes - bytes() % pageBytes; }
    void fillPage();
    bool fits(std::size_t recordBytes) const;
    void addFragment(Fragment kind, std::uint8_t flags, std::string_view part);
    Status mend();

    Disk& m_disk;
    std::string m_folder;
    SegmentOptions m_options;
    SegmentIndex m_index = 0;
    std::unique_ptr<AppendFile> m_file;
    std::string m_buffer;     ///< fragments that are not with the disk yet
    std::string m_compressed; ///< kept for its memory
    std::uint64_t m_flushed = 0, m_synced = 0; ///< bytes of this segment
    bool m_isTorn = false;    ///< a failed write left something behind `m_flushed`
    Figures m_figures;
};

} // namespace halab::tsdb::wal
