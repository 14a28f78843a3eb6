#pragma once

// The memory of one chunk: a small header and, behind it, the bytes as they stand on disk. Chunks are shared: by the
// series that they belong to and by the selections that read them. A chunk with more than one owner does not change
// any more (its writer goes on with a copy), so that readers on other threads need no lock.

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

namespace halab::tsdb {

class Chunk {
public:
    Chunk(const Chunk&) = delete;
    Chunk& operator=(const Chunk&) = delete;

    /// Bytes behind the encoding that may be read (they mean nothing): the reader takes eight at a time.
    static constexpr std::size_t padding = 8;

    std::size_t count() const { return m_count; }
    std::int64_t minTime() const { return m_minTime; }
    std::int64_t maxTime() const { return m_maxTime; }
    /// The encoding as it stands on disk.
    std::string_view bytes() const { return {data(), (m_bits + 7) / 8 + m_hasEmptyByte}; }
    /// Memory of the chunk with its header and reserve.
    std::size_t memory() const { return sizeof(Chunk) + m_capacity; }

private:
    friend class ChunkPtr;
    friend class XorWriter;

    Chunk(std::uint32_t capacity) : m_capacity(capacity) {}
    const char* data() const { return reinterpret_cast<const char*>(this + 1); }
    char* data() { return reinterpret_cast<char*>(this + 1); }

    std::atomic<std::uint32_t> m_owners{1};
    std::uint32_t m_capacity;
    std::uint32_t m_bits = 0;      ///< used bits behind the header
    std::uint8_t m_leading = 0xff; ///< zero bits before the window of values; 0xff: no window yet
    std::uint8_t m_trailing : 7 = 0; ///< and behind it
    /// The original begins a new byte as soon as it has written a whole one, and leaves it empty if nothing follows.
    std::uint8_t m_hasEmptyByte : 1 = 0;
    std::uint16_t m_count = 0;     ///< as in the first two bytes
    std::int64_t m_minTime = 0;
    std::int64_t m_maxTime = 0;
};

/// An owner of a chunk. Copying costs one increment.
class ChunkPtr {
public:
    ChunkPtr() = default;
    ChunkPtr(const ChunkPtr& other) noexcept : m_chunk(other.m_chunk)
    {
        if (m_chunk != nullptr)
            m_chunk->m_owners.fetch_add(1, std::memory_order_relaxed);
    }
    ChunkPtr(ChunkPtr&& other) noexcept : m_chunk(std::exchange(other.m_chunk, nullptr)) {}
    ChunkPtr& operator=(ChunkPtr other) noexcept
    {
        std::swap(m_chunk, other.m_chunk);
        return *this;
    }
    ~ChunkPtr()
    {
        if (m_chunk != nullptr && m_chunk->m_owners.fetch_sub(1, std::memory_order_acq_rel) == 1)
            destroy(m_chunk);
    }

    /// With room for `capacity` bytes, padding included; empty.
    static ChunkPtr make(std::size_t capacity);
    /// A chunk of its own with the same content and room for `capacity` bytes.
    ChunkPtr clone(std::size_t capacity) const;

    explicit operator bool() const { return m_chunk != nullptr; }
    const Chunk* get() const { return m_chunk; }
    const Chunk& operator*() const { return *m_chunk; }
    const Chunk* operator->() const { return m_chunk; }

private:
    friend class XorWriter;
    static void destroy(Chunk* chunk) noexcept;

    Chunk* m_chunk = nullptr;
};

} // namespace halab::tsdb
