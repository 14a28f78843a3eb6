#include "tsdb/replicas.h"

#include "tsdb/chunk/xor_writer.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

namespace halab::tsdb {

namespace {

/// Used when merging the series of two replicas: after the first sample is taken from one replica, the other replica's
/// samples are skipped for this many milliseconds. The value is fixed because the sample interval is not known yet.
constexpr std::int64_t initialPenalty = 5000;
constexpr std::size_t chunkSamplesMax = 60'000;

/// A read position in the samples of one replica.
class ReplicaCursor {
public:
    explicit ReplicaCursor(const std::vector<model::Sample>& samples)
        : m_samples(samples)
    {
    }

    void seek(std::int64_t t)
    {
        while (m_next < m_samples.size() && m_samples[m_next].t < t)
            ++m_next;
    }
    const model::Sample* peek() const { return m_next < m_samples.size() ? &m_samples[m_next] : nullptr; }
    /// Returns the next sample, which must exist, with the counter offset added. Staleness markers stay unchanged.
    model::Sample adjustedSample() const
    {
        auto sample = m_samples[m_next];
        if (m_counterOffset > 0 && !std::isnan(sample.v))
            sample.v += m_counterOffset;
        return sample;
    }
    /// Raises the offset that is added to this replica's counter samples, if needed, so that the next sample is at
    /// least `value`.
    void adjustToAtLeast(double value)
    {
        if (peek() != nullptr && adjustedSample().v < value)
            m_counterOffset += value - adjustedSample().v;
    }

    /// The deduplication penalty, in milliseconds. This replica's samples are skipped for that long after the last
    /// merged sample.
    std::int64_t penalty = 0;

private:
    double m_counterOffset = 0;
    const std::vector<model::Sample>& m_samples;
    std::size_t m_next = 0;
};

} // namespace

std::vector<model::Sample> mergeReplicas(
    const std::vector<model::Sample>& a, const std::vector<model::Sample>& b, bool isCounter)
{
    std::vector<model::Sample> out;
    ReplicaCursor first(a), second(b);
    std::optional<std::int64_t> lastTime;
    bool tookFirst = true;
    while (true) {
        if (lastTime) {
            first.seek(*lastTime + 1 + first.penalty);
            second.seek(*lastTime + 1 + second.penalty);
        }
        const auto *nextOfFirst = first.peek(), *nextOfSecond = second.peek();
        if (nextOfFirst == nullptr && nextOfSecond == nullptr)
            return out;
        const bool takesFirst =
            nextOfSecond == nullptr || (nextOfFirst != nullptr && nextOfFirst->t <= nextOfSecond->t);
        auto &taken = takesFirst ? first : second, &other = takesFirst ? second : first;
        if (isCounter && lastTime && takesFirst != tookFirst) { // A lower value would look like a counter reset.
            first.adjustToAtLeast(out.back().v);
            second.adjustToAtLeast(out.back().v);
        }
        tookFirst = takesFirst;
        const auto sample = taken.adjustedSample();
        // Penalize the other replica, because a sample that follows too closely would look like a shorter scrape
        // interval.
        if (other.peek() != nullptr)
            other.penalty = lastTime ? 2 * (sample.t - *lastTime) : initialPenalty;
        taken.penalty = 0;
        lastTime = sample.t;
        out.push_back(sample);
    }
}

std::vector<model::Sample> lastOfEachInterval(const std::vector<model::Sample>& samples, std::int64_t interval)
{
    const auto intervalIndex = [interval](std::int64_t t) { return t / interval + (t % interval > 0 ? 1 : 0); };
    std::vector<model::Sample> out;
    for (const auto& sample : samples) {
        if (!out.empty() && intervalIndex(out.back().t) == intervalIndex(sample.t))
            out.pop_back();
        out.push_back(sample);
    }
    return out;
}

Selection withoutReplicas(const Selection& selection, const ReplicaDedupOptions& options, Want want, Order order)
{
    const bool isCounter = want == Want::Counter && options.correctsCounters;
    want = samplesFor(want);
    Selection out(selection.mint(), selection.maxt(), want);
    std::map<model::Labels, std::size_t> indexByLabels;
    std::vector<std::vector<model::Sample>> samples;
    for (std::size_t i = 0; i < selection.size(); ++i) {
        auto labels = selection.labels(i);
        labels.remove(options.replicaLabel);
        std::vector<model::Sample> replicaSamples;
        if (want != Want::Labels)
            selection.read(i, replicaSamples);
        if (options.interval > 0)
            replicaSamples = lastOfEachInterval(replicaSamples, options.interval);
        const auto [entry, isNew] = indexByLabels.try_emplace(labels, samples.size());
        if (isNew) {
            auto& series = out.m_series.emplace_back();
            series.labels = std::move(labels);
            series.ref = selection.ref(i);
            samples.push_back(std::move(replicaSamples));
        } else {
            auto& merged = samples[entry->second];
            merged = mergeReplicas(merged, replicaSamples, isCounter);
        }
    }
    for (std::size_t i = 0; i < samples.size() && want != Want::Labels; ++i) {
        auto& series = out.m_series[i];
        series.hasNewest = !samples[i].empty();
        if (series.hasNewest)
            series.newest = samples[i].back();
        if (want != Want::Samples)
            continue;
        series.firstChunk = static_cast<std::uint32_t>(out.m_chunks.size());
        for (std::size_t from = 0; from < samples[i].size(); from += chunkSamplesMax) {
            XorWriter writer;
            writer.start();
            for (std::size_t at = from; at < std::min(from + chunkSamplesMax, samples[i].size()); ++at)
                writer.append(samples[i][at].t, samples[i][at].v);
            out.m_chunks.push_back(writer.take());
            ++series.chunkCount;
        }
    }
    if (order == Order::Labels)
        std::ranges::sort(out.m_series, {}, &Selection::Series::labels);
    return out;
}

} // namespace halab::tsdb
