#pragma once

#include <cstdint>
#include <malloc.h>

namespace halab::test {

/// Returns the number of bytes that all threads have allocated and not freed.
inline std::int64_t allocatedBytes()
{
    const auto usage = ::mallinfo2();
    return static_cast<std::int64_t>(usage.uordblks + usage.hblkhd);
}

} // namespace halab::test
