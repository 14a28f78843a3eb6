#pragma once

// The content of one file of a MemoryDisk. All but its newest bytes are stored compressed, because the write-ahead logs
// of a long simulated run would otherwise take most of the program's memory.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::simulated {

class FileContent {
public:
    /// The number of bytes that are compressed together. Smaller blocks compress worse, and larger ones slow down
    /// reads.
    static constexpr std::size_t blockBytes = 128UL * 1024;

    std::size_t size() const { return m_blocks.size() * blockBytes + m_tail.size(); }
    /// Returns at most `length` bytes from `offset` on.
    std::string read(std::size_t offset, std::size_t length) const;
    void append(std::string_view bytes);
    /// Cuts off the end, or appends zeros, as truncate(2) does.
    void resize(std::size_t newSize);

private:
    std::string decompressBlock(std::size_t index) const;

    std::vector<std::string> m_blocks; ///< Each holds `blockBytes` bytes, compressed with zstd.
    std::string m_tail; ///< The bytes after the last block, fewer than `blockBytes`.
};

} // namespace halab::simulated
