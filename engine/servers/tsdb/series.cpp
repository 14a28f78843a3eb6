#include "tsdb/series.h"

#include "tsdb/chunk/xor_iterator.h"

#include <algorithm>
#include <limits>

namespace halab::tsdb {

namespace {

/// The end of the aligned range that holds `t`; the end of time where there is none.
std::int64_t rangeEnd(std::int64_t t)
{
    std::int64_t end = 0;
    if (__builtin_add_overflow(t / chunkRangeMilliseconds * chunkRangeMilliseconds, chunkRangeMilliseconds, &end))
        return std::numeric_limits<std::int64_t>::max();
    return end;
}

/// Estimated from the first quarter of a chunk: an end that fills the rest of the range with equal chunks.
std::int64_t estimatedEnd(std::int64_t start, std::int64_t current, std::int64_t end)
{
    // Times may be as far apart as they like: unsigned, and divided twice instead of multiplied.
    const auto past = [start](std::int64_t t) { return static_cast<std::uint64_t>(t) - static_cast<std::uint64_t>(start); };
    const auto written = past(current) + 1;
    const auto count = written == 0 ? 0 : past(end) / written / 4;
    return count <= 1 ? end : start + static_cast<std::int64_t>(past(end) / count);
}

} // namespace

void MemorySeries::cut(std::int64_t t)
{
    if (m_open.chunk())
        close(m_open.take());
    m_open.start();
    m_nextAt = rangeEnd(t);
}

void MemorySeries::close(ChunkPtr chunk)
{
    if (!m_closed)
        m_closed = std::make_unique<std::vector<ChunkPtr>>();
    m_closed->push_back(std::move(chunk));
}

MemorySeries::Taken MemorySeries::append(std::int64_t t, double v)
{
    auto taken = Taken::Yes;
    if (!m_open.chunk()) [[unlikely]] {
        if (m_closed && t <= m_open.maxTime())
            return Taken::No;
        cut(t);
        taken = Taken::InNewChunk;
    } else {
        if (t <= m_open.maxTime())
            return Taken::No;
        const auto& chunk = *m_open.chunk();
        const auto count = chunk.count();
        if (count == samplesPerChunk / 4)
            m_nextAt = estimatedEnd(chunk.minTime(), chunk.maxTime(), m_nextAt);
        if (t >= m_nextAt || count >= samplesPerChunk * 2) [[unlikely]] {
            cut(t);
            taken = Taken::InNewChunk;
        }
    }
    m_open.append(t, v);
    return taken;
}

std::size_t MemorySeries::truncate(std::int64_t mint)
{
    std::size_t dead = 0;
    if (m_closed) {
        while (dead < m_closed->size() && (*m_closed)[dead]->maxTime() < mint)
            ++dead;
        if (dead == m_closed->size()) {
            m_closed.reset();
        } else if (dead > 0) {
            m_closed->erase(m_closed->begin(), m_closed->begin() + static_cast<std::ptrdiff_t>(dead));
            m_closed->shrink_to_fit();
        }
    }
    if (!m_closed && m_open.chunk() && m_open.chunk()->maxTime() < mint) {
        m_open.forgetChunk();
        ++dead;
    }
    return dead;
}

std::size_t MemorySeries::rewrite(const Intervals& deleted)
{
    if (!m_closed)
        return 0;
    std::size_t made = 0;
    std::vector<ChunkPtr> chunks;
    for (const auto& chunk : *m_closed) {
        const auto isTouched = [&chunk](const Interval& interval) {
            return interval.mint <= chunk->maxTime() && chunk->minTime() <= interval.maxt;
        };
        if (std::none_of(deleted.begin(), deleted.end(), isTouched)) {
            chunks.push_back(chunk);
            continue;
        }
        XorWriter writer;
        XorIterator walk(*chunk);
        for (model::Sample sample; walk.next(sample);) {
            if (containsTime(deleted, sample.t))
                continue;
            if (!writer.chunk())
                writer.start();
            writer.append(sample.t, sample.v);
        }
        if (!writer.chunk())
            continue;
        chunks.push_back(writer.take());
        ++made;
    }
    *m_closed = std::move(chunks);
    if (m_closed->empty())
        m_closed.reset();
    return made;
}

} // namespace halab::tsdb
