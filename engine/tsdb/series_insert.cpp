// Inserts out-of-order samples into a MemorySeries. They are rare, so the affected chunk is rewritten. Readers need no
// special handling, because chunks stay sorted and never overlap.

#include "tsdb/chunk/xor_iterator.h"
#include "tsdb/series.h"

#include <algorithm>

namespace halab::tsdb {

namespace {

/// Returns the samples of `chunk` with (t, v) inserted in order. Returns an empty vector if the chunk already has a
/// sample at `t`.
std::vector<model::Sample> withSample(const Chunk& chunk, std::int64_t t, double v)
{
    std::vector<model::Sample> out;
    XorIterator walk(chunk);
    out.reserve(walk.left() + 1);
    for (model::Sample sample; walk.next(sample);)
        out.push_back(sample);
    const auto place = std::ranges::lower_bound(out, t, {}, &model::Sample::t);
    if (place != out.end() && place->t == t)
        return {};
    out.insert(place, {t, v});
    return out;
}

void writeAll(XorWriter& writer, std::span<const model::Sample> samples)
{
    writer.start();
    for (const model::Sample& sample : samples)
        writer.append(sample.t, sample.v);
}

ChunkPtr chunkOf(std::span<const model::Sample> samples)
{
    XorWriter writer;
    writeAll(writer, samples);
    return writer.take();
}

/// Returns the index at which an oversized chunk is split in two, or samples.size() if no split is needed.
std::size_t cutOf(const std::vector<model::Sample>& samples)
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
    auto chunk = std::ranges::upper_bound(*m_closed, t, {}, [](const ChunkPtr& one) { return one->minTime(); });
    if (chunk != m_closed->begin())
        --chunk;
    const auto samples = withSample(**chunk, t, v);
    if (samples.empty())
        return false;
    const auto cut = cutOf(samples);
    const std::span all(samples);
    *chunk = chunkOf(all.first(cut));
    if (cut < samples.size())
        m_closed->insert(std::next(chunk), chunkOf(all.subspan(cut)));
    return true;
}

bool MemorySeries::insertIntoOpen(std::int64_t t, double v)
{
    const auto samples = withSample(*m_open.chunk(), t, v);
    if (samples.empty())
        return false;
    const auto cut = cutOf(samples);
    const std::span all(samples);
    m_open.forgetChunk();
    if (cut < samples.size())
        close(chunkOf(all.first(cut)));
    writeAll(m_open, cut < samples.size() ? all.subspan(cut) : all);
    return true;
}

} // namespace halab::tsdb
