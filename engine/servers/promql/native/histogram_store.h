#pragma once

// Represents native histograms as doubles by NaN-boxing: a histogram value is a NaN whose payload is an index into a
// HistogramStore. Only rule unit tests have a store, so other queries pay only for a null check.

#include "promql/native/histogram.h"

#include <bit>
#include <cstddef>
#include <cstdint>
#include <deque>

namespace halab::promql::native {

/// The high bits that mark a double as a reference to a histogram in a HistogramStore (NaN-boxing). Like the staleness
/// marker, such a value is a signalling NaN, which arithmetic never produces.
inline constexpr std::uint64_t boxBits = 0x7ff4000000000000ULL;
inline bool isBoxedHistogram(double value) { return std::bit_cast<std::uint64_t>(value) >> 48 == boxBits >> 48; }

class HistogramStore {
public:
    static constexpr std::size_t histogramsMax = 500'000;

    /// Stores a histogram and returns the NaN-boxed value that refers to it.
    double add(FloatHistogram histogram)
    {
        m_histograms.push_back(std::move(histogram));
        return std::bit_cast<double>(boxBits | (m_histograms.size() - 1));
    }
    const FloatHistogram& at(double box) const
    {
        return m_histograms[static_cast<std::size_t>(std::bit_cast<std::uint64_t>(box) & ~boxBits)];
    }
    /// Returns true if the store holds more than histogramsMax histograms. add() does not enforce the limit, so callers
    /// must check isFull() and stop.
    bool isFull() const { return m_histograms.size() > histogramsMax; }

private:
    /// The stored histograms. A deque keeps references to them valid when more are added.
    std::deque<FloatHistogram> m_histograms;
};

} // namespace halab::promql::native
