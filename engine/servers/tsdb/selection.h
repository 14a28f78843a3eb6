#pragma once

// What a head answers: series in order of creation or of labels, and their samples in a window of time.

#include "model/labels.h"
#include "model/sample.h"
#include "tsdb/commit_log.h"
#include "tsdb/intervals.h"
#include "tsdb/chunk/xor_iterator.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::tsdb {

/// What a selection is for; less is faster.
enum class Want : std::uint8_t {
    Samples, ///< all in the window
    Newest,  ///< of each series the newest in the window alone
    Labels,  ///< no samples
    Counter, ///< as Samples, for a function that takes a falling value for a reset (replicas.h)
};

inline Want samplesFor(Want want) { return want == Want::Counter ? Want::Samples : want; }

struct ReplicaDedupOptions;

/// Of a selection's series.
enum class Order : std::uint8_t {
    Creation, ///< as the original's bare database
    Labels,   ///< as its server, whose storage merges local and remote
};

/// The samples of one series, in order of time, staleness markers included. Lives no longer than its selection.
class SampleIterator {
public:
    /// False at the end.
    bool next(model::Sample& sample)
    {
        do {
            while (m_walk.next(sample)) {
                if (sample.t < m_window.mint)
                    continue;
                if (sample.t > m_window.maxt) {
                    m_chunks = {};
                    m_walk = {};
                    return false;
                }
                if (m_deleted == nullptr || !containsTime(*m_deleted, sample.t))
                    return true;
            }
        } while (nextChunk());
        return false;
    }
    /// The next sample at `t` or later.
    bool seek(std::int64_t t, model::Sample& sample)
    {
        while (!m_chunks.empty() && m_walk.left() == 0 && m_chunks.front()->maxTime() < t)
            m_chunks = m_chunks.subspan(1);
        while (next(sample))
            if (sample.t >= t)
                return true;
        return false;
    }

private:
    friend class Selection;
    SampleIterator(Interval window, std::span<const ChunkPtr> chunks, const Intervals* deleted)
        : m_window(window), m_chunks(chunks), m_deleted(deleted)
    {
    }
    bool nextChunk()
    {
        if (m_chunks.empty())
            return false;
        m_walk = XorIterator(*m_chunks.front());
        m_chunks = m_chunks.subspan(1);
        return true;
    }

    Interval m_window;
    XorIterator m_walk;
    std::span<const ChunkPtr> m_chunks; ///< those after the one that is walked
    const Intervals* m_deleted;
};

/// A state of the head that stays as it is whatever happens to the head: it may be kept, copied, and read on another
/// thread. A series is in it when one of its chunks overlaps the window (and is not deleted as a whole), as the
/// original lists them; it may have no sample there.
class Selection {
public:
    Selection() = default;
    Selection(std::int64_t mint, std::int64_t maxt, Want want) : m_window{mint, maxt}, m_want(want) {}

    std::size_t size() const { return m_series.size(); }
    bool empty() const { return m_series.empty(); }
    const model::Labels& labels(std::size_t i) const { return m_series[i].labels; }
    SeriesRef ref(std::size_t i) const { return m_series[i].ref; }
    std::int64_t mint() const { return m_window.mint; }
    std::int64_t maxt() const { return m_window.maxt; }

    /// Of Want::Samples alone; nothing otherwise.
    SampleIterator samples(std::size_t i) const { return {m_window, chunks(i), deleted(i)}; }
    /// The same, all at once, behind what `out` has.
    void read(std::size_t i, std::vector<model::Sample>& out) const;
    /// At most so many samples. Chunks that the window cuts count as a whole.
    std::size_t samplesBound(std::size_t i) const;
    /// The newest sample in the window, not of Want::Labels; false if none.
    bool newest(std::size_t i, model::Sample& out) const;

    /// The chunks that overlap the window, oldest first; the last may have been open.
    std::span<const ChunkPtr> chunks(std::size_t i) const
    {
        return std::span(m_chunks).subspan(m_series[i].firstChunk, m_series[i].chunkCount);
    }
    /// Deleted times; null if none.
    const Intervals* deleted(std::size_t i) const
    {
        return m_series[i].deleted == 0 ? nullptr : m_deleted[m_series[i].deleted - 1].get();
    }

private:
    friend class Head;
    friend Selection withoutReplicas(const Selection&, const ReplicaDedupOptions&, Want, Order);

    struct Series {
        model::Labels labels;
        SeriesRef ref = 0;
        std::uint32_t firstChunk = 0; ///< in m_chunks
        std::uint32_t chunkCount = 0;
        std::uint32_t deleted = 0; ///< number in m_deleted, from 1; 0: none
        bool hasNewest = false;
        model::Sample newest; ///< of Want::Newest
    };

    Interval m_window{0, -1};
    Want m_want = Want::Samples;
    std::vector<Series> m_series;
    std::vector<ChunkPtr> m_chunks;
    std::vector<std::shared_ptr<const Intervals>> m_deleted;
};

} // namespace halab::tsdb
