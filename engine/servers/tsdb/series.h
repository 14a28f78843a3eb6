#pragma once

// One series of the head: its labels and its chunks, the last of which is being written. Kept small: there are many.

#include "model/labels.h"
#include "tsdb/commit_log.h"
#include "tsdb/intervals.h"
#include "tsdb/chunk/xor_writer.h"

#include <memory>
#include <span>
#include <vector>

namespace halab::tsdb {

/// The span of a block, and of what a head accepts (half of it).
inline constexpr std::int64_t chunkRangeMilliseconds = 2 * 60 * 60 * 1000;
inline constexpr std::size_t samplesPerChunk = 120;

class MemorySeries {
public:
    MemorySeries(SeriesRef ref, model::Labels labels) : m_labels(std::move(labels)), m_ref(static_cast<std::uint32_t>(ref)) {}

    enum class Taken : std::uint8_t {
        No,         ///< `t` is not newer than all there is; nothing is done
        Yes,
        InNewChunk,
    };
    Taken append(std::int64_t t, double v);
    /// A sample that is older than the newest, at its place in the order of time: the chunk that holds it is made anew.
    /// False if there is one of this time; then nothing is done.
    bool insert(std::int64_t t, double v);

    SeriesRef ref() const { return m_ref; }
    const model::Labels& labels() const { return m_labels; }
    bool empty() const { return !m_open.chunk() && !m_closed; }
    /// Of a series that is not empty.
    std::int64_t minTime() const { return m_closed ? m_closed->front()->minTime() : m_open.chunk()->minTime(); }
    std::int64_t maxTime() const { return m_open.maxTime(); }
    double lastValue() const { return m_open.lastValue(); }

    /// Finished chunks, oldest first, and the one being written (null if none).
    std::span<const ChunkPtr> closed() const { return m_closed ? std::span<const ChunkPtr>(*m_closed) : std::span<const ChunkPtr>(); }
    const ChunkPtr& open() const { return m_open.chunk(); }
    std::size_t chunkCount() const { return closed().size() + (m_open.chunk() ? 1 : 0); }
    /// Memory of the list of chunks.
    std::size_t listMemory() const { return m_closed ? sizeof *m_closed + m_closed->capacity() * sizeof(ChunkPtr) : 0; }

    /// Drops chunks that end before `mint`; says how many.
    std::size_t truncate(std::int64_t mint);
    /// Writes finished chunks anew without these times, where they have any; says how many were made.
    std::size_t rewrite(const Intervals& deleted);

    /// Hints to the processor: the open chunk's header, then (with that there) the place that is written next.
    void fetchChunk() const
    {
        if (const auto* chunk = reinterpret_cast<const char*>(m_open.chunk().get())) {
            __builtin_prefetch(chunk, 1);
            __builtin_prefetch(chunk + sizeof(Chunk), 1);
        }
    }
    void fetchEnd() const
    {
        if (const auto& chunk = m_open.chunk())
            __builtin_prefetch(chunk->bytes().data() + chunk->bytes().size(), 1);
    }

    /// Samples that appenders hold for it: it must not be removed.
    void pend() { ++m_pending; }
    void settle() { --m_pending; }
    bool isPending() const { return m_pending != 0; }

private:
    friend class SeriesTable;
    void cut(std::int64_t t);
    void close(ChunkPtr chunk);
    bool insertIntoOpen(std::int64_t t, double v);

    model::Labels m_labels;
    std::uint32_t m_ref; ///< 0: a free place of the table
    std::uint32_t m_pending = 0;
    std::unique_ptr<std::vector<ChunkPtr>> m_closed; ///< null or not empty
    std::int64_t m_nextAt = 0;                       ///< where the chunk being written ends
    XorWriter m_open;
};

} // namespace halab::tsdb
