#include "base/gotext.h"
#include "promql/native/histogram.h"

#include <cstddef>
#include <limits>
#include <string>
#include <string_view>

// Validates native histograms as the TSDB does. Each function returns an error message, or an empty string if its input
// is valid. Source: Prometheus 3.5 model/histogram, FloatHistogram.Validate.

namespace halab::promql::native {

namespace {

std::string validateCounts(std::string_view side, const BucketCounts& counts)
{
    for (std::size_t i = 0; i < counts.size(); ++i)
        if (counts[i].second < 0)
            return std::string(side) + " side: bucket number " + std::to_string(i + 1) + " has observation count of " +
                goFormatG(counts[i].second) + ": histogram has a bucket whose observation count is negative";
    return {};
}

std::string validateCustomBounds(const std::vector<double>& bounds)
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

std::string validateCustomBuckets(const FloatHistogram& histogram)
{
    if (auto error = validateCustomBounds(histogram.customBounds); !error.empty())
        return error;
    const auto& counts = histogram.positive;
    if (!counts.empty() && counts.front().first < 0)
        return "span number 1 with offset " + std::to_string(counts.front().first) +
            ": histogram has a span whose offset is negative";
    const auto length = counts.empty() ? 0 : static_cast<std::size_t>(counts.back().first) + 1;
    if (histogram.customBounds.size() + 1 < length)
        return "only " + std::to_string(histogram.customBounds.size()) +
            " custom bounds defined which is insufficient to cover total span length of " + std::to_string(length) +
            ": histogram custom bounds are too few";
    return histogram.zeroCount != 0    ? "must have zero count of 0"
        : histogram.zeroThreshold != 0 ? "must have zero threshold of 0"
        : !histogram.negative.empty()  ? "must not have negative spans"
                                       : "";
}

} // namespace

std::string validationError(const FloatHistogram& histogram)
{
    if (histogram.usesCustomBuckets()) {
        if (const auto error = validateCustomBuckets(histogram); !error.empty())
            return "custom buckets: " + error;
    } else if (auto error = validateCounts("negative", histogram.negative); !error.empty()) {
        return error;
    } else if (!histogram.customBounds.empty()) {
        return "histogram with exponential schema must not have custom bounds";
    }
    return validateCounts("positive", histogram.positive);
}

} // namespace halab::promql::native
