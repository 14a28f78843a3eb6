#pragma once

// A fact in about a sixth of its memory, for as long as nobody asks it.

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
    /// About how many bytes it takes to explain it.
    std::size_t weight() const;

    Time at = zeroTime;
    What what = What::Started;
    std::uint32_t owner = 0; ///< for its holder, who keeps what many facts have in common

private:
    std::vector<char> m_bytes;
};

} // namespace halab::explain
