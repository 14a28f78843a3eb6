#pragma once

// Exemplars in memory: one circular buffer for all series, the newest push out the oldest.
// Source: Prometheus 2.42 tsdb/exemplar.go (behind the feature flag exemplar-storage).

#include "model/labels.h"
#include "model/matcher.h"

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace halab::tsdb {

struct Exemplar {
    model::Labels labels;
    std::int64_t t = 0; ///< milliseconds since 1970
    double v = 0;
    bool hasTimestamp = false; ///< the exposition gave the time; otherwise it is the scrape's
};

struct SeriesExemplars {
    model::Labels series;
    std::vector<Exemplar> exemplars; ///< in order of time
};

/// Runes of all names and values of an exemplar together (OpenMetrics 1.0).
inline constexpr std::size_t exemplarLabelRunesMax = 128;

/// Ignored: not stored, and no error: storage is off, or it is the series' newest once more.
enum class ExemplarOutcome { Accepted, Ignored, OutOfOrder, LabelsTooLong, UnknownSeries };

class Exemplars {
public:
    /// How many are kept; 0 = off. Made smaller it keeps the newest.
    void setMax(std::size_t max);
    std::size_t max() const { return m_max; }
    std::size_t size() const { return m_slots.size() - m_free; }
    std::size_t series() const { return m_bySeries.size(); }
    /// The time of the oldest; 0 if there is none.
    std::int64_t oldest() const;

    ExemplarOutcome check(const model::Labels& series, const Exemplar& exemplar) const;
    ExemplarOutcome add(const model::Labels& series, const Exemplar& exemplar);

    /// Exemplars with start ≤ t ≤ end of series that one of the sets accepts, in order of the series' labels.
    std::vector<SeriesExemplars> select(
        const std::vector<std::vector<model::Matcher>>& sets, std::int64_t start, std::int64_t end) const;
    /// Everything, from the oldest: (series, exemplar).
    template <class Use>
    void each(Use use) const
    {
        for (std::size_t i = 0; i < m_slots.size(); ++i) {
            const auto& slot = m_slots[(m_next + i) % m_slots.size()];
            if (slot.isUsed)
                use(slot.series->first, slot.exemplar);
        }
    }
    /// Drops those before `mint`.
    void truncate(std::int64_t mint);

private:
    static constexpr std::size_t none = static_cast<std::size_t>(-1);
    struct Chain {
        std::size_t oldest = none, newest = none; ///< slots
    };
    struct LabelsHash {
        std::size_t operator()(const model::Labels& labels) const { return labels.hash(); }
    };
    using BySeries = std::unordered_map<model::Labels, Chain, LabelsHash>;
    struct Slot {
        bool isUsed = false;
        BySeries::value_type* series = nullptr; ///< stays where it is while the map grows
        std::size_t next = none; ///< the same series' next newer one
        Exemplar exemplar;
    };

    void release(Slot& slot);

    std::size_t m_max = 0;
    std::vector<Slot> m_slots; ///< grows up to m_max, then goes round
    std::size_t m_next = 0;    ///< to be written next, once it goes round
    std::size_t m_free = 0;    ///< unused slots among them
    BySeries m_bySeries;
};

} // namespace halab::tsdb
