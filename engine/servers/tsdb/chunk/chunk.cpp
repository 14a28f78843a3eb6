#include "tsdb/chunk/chunk.h"

#include <cstdlib>
#include <cstring>
#include <new>

namespace halab::tsdb {

ChunkPtr ChunkPtr::make(std::size_t capacity)
{
    void* memory = std::malloc(sizeof(Chunk) + capacity);
    if (memory == nullptr)
        throw std::bad_alloc();
    ChunkPtr made;
    made.m_chunk = new (memory) Chunk(static_cast<std::uint32_t>(capacity));
    std::memset(made.m_chunk->data(), 0, capacity);
    return made;
}

ChunkPtr ChunkPtr::clone(std::size_t capacity) const
{
    auto copy = make(capacity);
    auto& to = *copy.m_chunk;
    std::memcpy(to.data(), m_chunk->data(), m_chunk->bytes().size());
    to.m_bits = m_chunk->m_bits;
    to.m_leading = m_chunk->m_leading;
    to.m_trailing = m_chunk->m_trailing;
    to.m_hasEmptyByte = m_chunk->m_hasEmptyByte;
    to.m_count = m_chunk->m_count;
    to.m_minTime = m_chunk->m_minTime;
    to.m_maxTime = m_chunk->m_maxTime;
    return copy;
}

void ChunkPtr::destroy(Chunk* chunk) noexcept
{
    chunk->~Chunk();
    std::free(chunk);
}

} // namespace halab::tsdb
