#pragma once

// Writes samples as Prometheus' XOR chunks hold them (Facebook's Gorilla): a two byte big-endian count, then times as
// deltas of deltas and values as the XOR with the one before. Source: tsdb/chunkenc/xor.go.

#include "tsdb/chunk/chunk.h"

#include <bit>
#include <cstdint>

namespace halab::tsdb {

/// The chunk that is being written, and what the next sample is encoded against.
class XorWriter {
public:
    /// Begins an empty chunk; what was there before must have been taken.
    void start();
    /// After start(). `t` must be newer than all before it; at most 65535 samples. A chunk that somebody else holds too
    /// is left to them, and a copy of it written on.
    void append(std::int64_t t, double v);
    /// The finished chunk without its reserve. Afterwards there is none; the newest time and value stay known.
    ChunkPtr take();

    const ChunkPtr& chunk() const { return m_chunk; }
    /// Time and value of the newest sample, also after take().
    std::int64_t maxTime() const { return m_t; }
    double lastValue() const { return std::bit_cast<double>(m_value); }
    void forgetChunk() { m_chunk = {}; }

private:
    Chunk& makeRoom();

    ChunkPtr m_chunk;
    std::int64_t m_t = 0;
    std::uint64_t m_delta = 0;
    std::uint64_t m_value = 0;
};

} // namespace halab::tsdb
