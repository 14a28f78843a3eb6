#include "base/gotext.h"
#include "promql/native/histogram.h"

#include <cstddef>
#include <limits>
#include <string>
#include <string_view>

// Validates native histograms as the TSDB does. Each function returns an error message, or an empty string if its input
// is valid. Source: Prometheus 3.5 model/histogram, FloatHistogram.Validate.

namespace halab::promql::native {

namespace faults {

std::string inCounts(std::string_view side, const Counts& counts)
{
    for (std::size_t i = 0; i < counts.size(); ++i)
        if (counts[i].second < 0)
            return std::string(side) + " side: bucket number " + std::to_string(i + 1) + " has observation count of " +
                goFormatG(counts[i].second) + ": histogram has a bucket whose observation count is negative";
    return {};
}

std::string inBounds(const std::vector<double>& bounds)
{
    constexpr double infinity = std::numeric_limits<double>::infinity();
    double previous = -infinity;
    for (const double bound : bounds) {
        if (bound <= previous)
            return "previous bound is " + std::to_string(previous) + " and current is " + std::to_string(bound) +
                ": histogram custom bounds must be in strictly increasing order";
        previous = bound;
    }
    return previous == infinity
        ? "last +Inf bound must not be explicitly defined: histogram custom bounds must be finite"
        : "";
}

std::string inCustom(const Histogram& histogram)
{
    if (auto fault = inBounds(histogram.bounds); !fault.empty())
        return fault;
    const auto& counts = histogram.positive;
    if (!counts.empty() && counts.front().first < 0)
        return "span number 1 with offset " + std::to_string(counts.front().first) +
            ": histogram has a span whose offset is negative";
    const auto length = counts.empty() ? 0 : static_cast<std::size_t>(counts.back().first) + 1;
    if (histogram.bounds.size() + 1 < length)
        return "only " + std::to_string(histogram.bounds.size()) +
            " custom bounds defined which is insufficient to cover total span length of " + std::to_string(length) +
            ": histogram custom bounds are too few";
    return histogram.zeroCount != 0    ? "must have zero count of 0"
        : histogram.zeroThreshold != 0 ? "must have zero threshold of 0"
        : !histogram.negative.empty()  ? "must not have negative spans"
                                       : "";
}

} // namespace faults

std::string faultIn(const Histogram& histogram)
{
    if (histogram.isCustom()) {
        if (const auto fault = faults::inCustom(histogram); !fault.empty())
            return "custom buckets: " + fault;
    } else if (auto fault = faults::inCounts("negative", histogram.negative); !fault.empty()) {
        return fault;
    } else if (!histogram.bounds.empty()) {
        return "histogram with exponential schema must not have custom bounds";
    }
    return faults::inCounts("positive", histogram.positive);
}

} // namespace halab::promql::native
