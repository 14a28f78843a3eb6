#pragma once

// A HistoryEvent serialized to about a sixth of its memory, for storage until it is analyzed.

#include "explain/history/cluster_history.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace halab::explain {

class PackedEvent {
public:
    PackedEvent() = default;
    explicit PackedEvent(HistoryEvent event);

    HistoryEvent unpacked() const;
    /// Returns the approximate number of bytes needed to unpack and analyze the event.
    std::size_t estimatedMemory() const;

    Time at = zeroTime;
    HistoryEventKind kind = HistoryEventKind::Started;
    /// Identifies the server and log file that the event came from. It is an index into PackedLogs::owners, because
    /// many events share these values.
    std::uint32_t ownerIndex = 0;

private:
    std::vector<char> m_bytes;
};

} // namespace halab::explain
