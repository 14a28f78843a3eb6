// Inserts out-of-order samples into a MemorySeries. They are rare, so the affected chunk is rewritten. Readers need no
// special handling, because chunks stay sorted and never overlap.

#include "tsdb/chunk/xor_iterator.h"
#include "tsdb/series.h"

#include <algorithm>

namespace halab::tsdb {

namespace {

/// Returns the samples of `chunk` with (t, v) inserted in order. Returns an empty vector if the chunk already has a
/// sample at `t`.
std::vector<model::Sample> decodeAndInsert(const Chunk& chunk, std::int64_t t, double v)
{
    std::vector<model::Sample> out;
    XorIterator iterator(chunk);
    out.reserve(iterator.left() + 1);
    for (model::Sample sample; iterator.next(sample);)
        out.push_back(sample);
    const auto position = std::ranges::lower_bound(out, t, {}, &model::Sample::t);
    if (position != out.end() && position->t == t)
        return {};
    out.insert(position, {t, v});
    return out;
}

void startChunkWithSamples(XorWriter& writer, std::span<const model::Sample> samples)
{
    writer.start();
    for (const model::Sample& sample : samples)
        writer.append(sample.t, sample.v);
}

ChunkPtr encodeChunk(std::span<const model::Sample> samples)
{
    XorWriter writer;
    startChunkWithSamples(writer, samples);
    return writer.take();
}

/// Returns the index at which an oversized chunk is split in two, or samples.size() if no split is needed.
std::size_t chunkSplitIndex(const std::vector<model::Sample>& samples)
{
    return samples.size() > 2 * samplesPerChunk ? samples.size() / 2 : samples.size();
}

} // namespace

bool MemorySeries::insert(std::int64_t t, double v)
{
    const auto& open = m_open.chunk();
    if (open && (t >= open->minTime() || !m_closed))
        return insertIntoOpen(t, v);
    // Find the last chunk that starts at or before `t`, or else the first chunk.
    auto chunk = std::ranges::upper_bound(*m_closed, t, {}, [](const ChunkPtr& closed) { return closed->minTime(); });
    if (chunk != m_closed->begin())
        --chunk;
    const auto samples = decodeAndInsert(**chunk, t, v);
    if (samples.empty())
        return false;
    const auto splitIndex = chunkSplitIndex(samples);
    const std::span sampleSpan(samples);
    *chunk = encodeChunk(sampleSpan.first(splitIndex));
    if (splitIndex < samples.size())
        m_closed->insert(std::next(chunk), encodeChunk(sampleSpan.subspan(splitIndex)));
    return true;
}

bool MemorySeries::insertIntoOpen(std::int64_t t, double v)
{
    const auto samples = decodeAndInsert(*m_open.chunk(), t, v);
    if (samples.empty())
        return false;
    const auto splitIndex = chunkSplitIndex(samples);
    const std::span sampleSpan(samples);
    m_open.forgetChunk();
    if (splitIndex < samples.size())
        close(encodeChunk(sampleSpan.first(splitIndex)));
    startChunkWithSamples(m_open, splitIndex < samples.size() ? sampleSpan.subspan(splitIndex) : sampleSpan);
    return true;
}

} // namespace halab::tsdb
