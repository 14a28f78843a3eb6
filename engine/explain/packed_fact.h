#pragma once

// A HistoryEvent serialized to about a sixth of its memory, for storage until it is analyzed.

#include "explain/record.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace halab::explain {

class PackedFact {
public:
    PackedFact() = default;
    explicit PackedFact(Fact fact);

    Fact unpacked() const;
    /// Returns the approximate number of bytes needed to unpack and analyze the event.
    std::size_t weight() const;

    Time at = zeroTime;
    What what = What::Started;
    std::uint32_t owner = 0; ///< Index into PackedLogs::owners, which holds the member and file that many events share.

private:
    std::vector<char> m_bytes;
};

} // namespace halab::explain
