#include "host/simulated/file_content.h"

#include "base/compression.h"

namespace halab::simulated {

std::string FileContent::decompressBlock(std::size_t index) const
{
    return unzstd(m_blocks[index], blockBytes).value();
}

std::string FileContent::read(std::size_t offset, std::size_t length) const
{
    std::string out;
    while (out.size() < length && offset + out.size() < size()) {
        const auto index = (offset + out.size()) / blockBytes, start = (offset + out.size()) % blockBytes;
        if (index < m_blocks.size())
            out.append(decompressBlock(index), start, length - out.size());
        else
            out.append(m_tail, start, length - out.size());
    }
    return out;
}

void FileContent::append(std::string_view bytes)
{
    while (m_tail.size() + bytes.size() >= blockBytes) {
        const auto missing = blockBytes - m_tail.size();
        m_tail += bytes.substr(0, missing);
        bytes.remove_prefix(missing);
        appendZstd(m_blocks.emplace_back(), m_tail);
        m_blocks.back().shrink_to_fit();
        m_tail.clear();
    }
    m_tail += bytes;
}

void FileContent::resize(std::size_t newSize)
{
    if (newSize >= size())
        return append(std::string(newSize - size(), '\0'));
    if (const auto index = newSize / blockBytes; index < m_blocks.size()) {
        m_tail = decompressBlock(index);
        m_blocks.resize(index);
    }
    m_tail.resize(newSize % blockBytes);
}

} // namespace halab::simulated
