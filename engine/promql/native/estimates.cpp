#include "promql/functions.h"
#include "promql/go_math.h"
#include "promql/native/histogram.h"

#include <algorithm>
#include <cmath>
#include <limits>

// Quantiles, fractions and deviations of native histograms. Source: Prometheus 3.5 promql/quantile.go, functions.go.

namespace halab::promql::native {

namespace estimates {

constexpr double infinity = std::numeric_limits<double>::infinity();
constexpr double nan = std::numeric_limits<double>::quiet_NaN();

bool hasZero(const Bucket& bucket) { return bucket.lower <= 0 && bucket.upper >= 0; }

/// Cuts the zero bucket off at 0 if all other buckets are on one side of it.
void narrowZero(const Histogram& histogram, Bucket& bucket)
{
    if (histogram.negative.empty() && !histogram.positive.empty())
        bucket.lower = 0;
    else if (histogram.positive.empty() && !histogram.negative.empty())
        bucket.upper = 0;
}

/// Estimates the value below which `fraction` of the bucket's observations lie. Exponential buckets are interpolated on
/// a logarithmic scale.
double valueWithin(const Histogram& histogram, const Bucket& bucket, double share)
{
    if (histogram.isCustom() || hasZero(bucket))
        return bucket.lower + (bucket.upper - bucket.lower) * share;
    const double lower = goLog2(std::fabs(bucket.lower));
    const double upper = goLog2(std::fabs(bucket.upper));
    return bucket.lower > 0 ? goExp2(lower + (upper - lower) * share) : -goExp2(upper + (lower - upper) * (1 - share));
}

/// Estimates how many of the bucket's observations are at most `value`, which must lie in the bucket.
double countUpTo(const Histogram& histogram, const Bucket& bucket, double value)
{
    if (histogram.isCustom() || hasZero(bucket))
        return std::isinf(bucket.lower) ? bucket.count
                                        : bucket.count * (value - bucket.lower) / (bucket.upper - bucket.lower);
    const double lower = goLog2(std::fabs(bucket.lower));
    const double upper = goLog2(std::fabs(bucket.upper));
    const double own = goLog2(std::fabs(value));
    return bucket.count * (value > 0 ? (own - lower) / (upper - lower) : 1 - (own - upper) / (lower - upper));
}

} // namespace estimates

std::vector<Bucket> bucketsOf(const Histogram& histogram, bool areApart)
{
    const auto lowerBoundOf = [&](std::int32_t number) {
        const double lower = upperBoundOf(histogram, number - 1);
        return areApart && lower > 0 && !histogram.isCustom() ? std::max(lower, histogram.zeroThreshold) : lower;
    };
    std::vector<Bucket> out;
    for (const auto& [number, count] : histogram.negative)
        out.push_back({-upperBoundOf(histogram, number), -lowerBoundOf(number), count, true, false});
    std::ranges::reverse(out);
    if (histogram.zeroCount > 0)
        out.push_back({-histogram.zeroThreshold, histogram.zeroThreshold, histogram.zeroCount, true, true});
    for (const auto& [number, count] : histogram.positive)
        out.push_back(
            {lowerBoundOf(number), upperBoundOf(histogram, number), count, histogram.isCustom() && number == 0, true});
    return out;
}

double quantileOf(const Histogram& histogram, double q)
{
    using namespace estimates;
    if (q < 0)
        return -infinity;
    if (q > 1)
        return infinity;
    if (histogram.count == 0 || std::isnan(q))
        return nan;
    // Search from the nearer end. NaN observations are part of the count, but are in no bucket.
    const bool isFromBelow = std::isnan(histogram.sum) || q < 0.5;
    auto buckets = bucketsOf(histogram);
    if (!isFromBelow)
        std::ranges::reverse(buckets);
    double rank = (isFromBelow ? q : 1 - q) * histogram.count;
    double count = 0;
    Bucket bucket;
    for (const Bucket& one : buckets) {
        bucket = one;
        count += one.count;
        if (one.count != 0 && count >= rank)
            break;
    }
    if (histogram.isCustom()) {
        if (std::isinf(bucket.upper))
            return bucket.lower;
        if (std::isinf(bucket.lower) && bucket.upper <= 0)
            return bucket.upper;
        bucket.lower = std::isinf(bucket.lower) ? 0 : bucket.lower;
    } else if (bucket.lower < 0 && bucket.upper > 0) {
        narrowZero(histogram, bucket);
    }
    count = std::min(count, histogram.count);
    if (count < rank)
        return std::isnan(histogram.sum) ? nan : bucket.upper;
    rank = isFromBelow ? rank - (count - bucket.count) : count - rank;
    return valueWithin(histogram, bucket, rank / bucket.count);
}

double fractionOf(const Histogram& histogram, double lower, double upper)
{
    using namespace estimates;
    if (histogram.count == 0 || std::isnan(lower) || std::isnan(upper))
        return nan;
    if (lower >= upper)
        return 0;
    const auto buckets = bucketsOf(histogram);
    const auto observationsUpTo = [&](double value) {
        double before = 0;
        for (Bucket bucket : buckets) {
            if (histogram.isCustom() && std::isinf(bucket.lower) && bucket.upper > 0)
                bucket.lower = 0;
            else if (!histogram.isCustom() && hasZero(bucket))
                narrowZero(histogram, bucket);
            if (bucket.lower >= value)
                return before;
            if (bucket.upper > value)
                return std::isinf(bucket.upper) ? before : before + countUpTo(histogram, bucket, value);
            before += bucket.count;
        }
        return std::isnan(histogram.sum) ? before : histogram.count;
    };
    return (std::min(observationsUpTo(upper), histogram.count) - std::min(observationsUpTo(lower), histogram.count)) /
        histogram.count;
}

double varianceOf(const Histogram& histogram)
{
    const double mean = histogram.sum / histogram.count;
    KahanSum squares;
    for (const Bucket& bucket : bucketsOf(histogram)) {
        if (bucket.count == 0)
            continue;
        double value = 0;
        if (histogram.isCustom())
            value = (bucket.upper + bucket.lower) / 2;
        else if (!estimates::hasZero(bucket))
            value = std::copysign(std::sqrt(bucket.upper * bucket.lower), bucket.upper);
        const double distance = value - mean;
        squares.add(bucket.count * distance * distance);
    }
    return squares.guarded() / histogram.count;
}

} // namespace halab::promql::native
