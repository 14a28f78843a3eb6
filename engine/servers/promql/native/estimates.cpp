#include "promql/functions.h"
#include "promql/go_math.h"
#include "promql/native/histogram.h"

#include <algorithm>
#include <cmath>
#include <limits>

// Quantiles, fractions and deviations of native histograms. Source: Prometheus 3.5 promql/quantile.go, functions.go.

namespace halab::promql::native {

namespace {

constexpr double infinity = std::numeric_limits<double>::infinity();
constexpr double nan = std::numeric_limits<double>::quiet_NaN();

bool containsZero(const NativeBucket& bucket) { return bucket.lower <= 0 && bucket.upper >= 0; }

/// Narrows the zero bucket of a one-sided histogram. With only positive buckets, the zero bucket starts at 0. With only
/// negative buckets, the zero bucket ends at 0.
void narrowZeroBucket(const FloatHistogram& histogram, NativeBucket& bucket)
{
    if (histogram.negative.empty() && !histogram.positive.empty())
        bucket.lower = 0;
    else if (histogram.positive.empty() && !histogram.negative.empty())
        bucket.upper = 0;
}

/// Estimates the value below which `fraction` of the bucket's observations lie. Exponential buckets are interpolated on
/// a logarithmic scale.
double interpolateInBucket(const FloatHistogram& histogram, const NativeBucket& bucket, double fraction)
{
    if (histogram.usesCustomBuckets() || containsZero(bucket))
        return bucket.lower + (bucket.upper - bucket.lower) * fraction;
    const double lower = goLog2(std::fabs(bucket.lower));
    const double upper = goLog2(std::fabs(bucket.upper));
    return bucket.lower > 0 ? goExp2(lower + (upper - lower) * fraction)
                            : -goExp2(upper + (lower - upper) * (1 - fraction));
}

/// Estimates how many of the bucket's observations are at most `value`, which must lie in the bucket.
double countUpTo(const FloatHistogram& histogram, const NativeBucket& bucket, double value)
{
    if (histogram.usesCustomBuckets() || containsZero(bucket))
        return std::isinf(bucket.lower) ? bucket.count
                                        : bucket.count * (value - bucket.lower) / (bucket.upper - bucket.lower);
    const double lower = goLog2(std::fabs(bucket.lower));
    const double upper = goLog2(std::fabs(bucket.upper));
    const double logValue = goLog2(std::fabs(value));
    return bucket.count * (value > 0 ? (logValue - lower) / (upper - lower) : 1 - (logValue - upper) / (lower - upper));
}

} // namespace

std::vector<NativeBucket> bucketsOf(const FloatHistogram& histogram, bool clipsAtZeroBucket)
{
    const auto lowerBoundOf = [&](std::int32_t index) {
        const double lower = upperBoundOf(histogram, index - 1);
        return clipsAtZeroBucket && lower > 0 && !histogram.usesCustomBuckets()
            ? std::max(lower, histogram.zeroThreshold)
            : lower;
    };
    std::vector<NativeBucket> out;
    for (const auto& [index, count] : histogram.negative)
        out.push_back({-upperBoundOf(histogram, index), -lowerBoundOf(index), count, true, false});
    std::ranges::reverse(out);
    if (histogram.zeroCount > 0)
        out.push_back({-histogram.zeroThreshold, histogram.zeroThreshold, histogram.zeroCount, true, true});
    for (const auto& [index, count] : histogram.positive)
        out.push_back({lowerBoundOf(index), upperBoundOf(histogram, index), count,
            histogram.usesCustomBuckets() && index == 0, true});
    return out;
}

double quantileOf(const FloatHistogram& histogram, double q)
{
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
    NativeBucket bucket;
    for (const NativeBucket& candidate : buckets) {
        bucket = candidate;
        count += candidate.count;
        if (candidate.count != 0 && count >= rank)
            break;
    }
    if (histogram.usesCustomBuckets()) {
        if (std::isinf(bucket.upper))
            return bucket.lower;
        if (std::isinf(bucket.lower) && bucket.upper <= 0)
            return bucket.upper;
        bucket.lower = std::isinf(bucket.lower) ? 0 : bucket.lower;
    } else if (bucket.lower < 0 && bucket.upper > 0) {
        narrowZeroBucket(histogram, bucket);
    }
    count = std::min(count, histogram.count);
    if (count < rank)
        return std::isnan(histogram.sum) ? nan : bucket.upper;
    rank = isFromBelow ? rank - (count - bucket.count) : count - rank;
    return interpolateInBucket(histogram, bucket, rank / bucket.count);
}

double fractionOf(const FloatHistogram& histogram, double lower, double upper)
{
    if (histogram.count == 0 || std::isnan(lower) || std::isnan(upper))
        return nan;
    if (lower >= upper)
        return 0;
    const auto buckets = bucketsOf(histogram);
    const auto observationsUpTo = [&](double value) {
        double countBelow = 0;
        for (NativeBucket bucket : buckets) {
            if (histogram.usesCustomBuckets() && std::isinf(bucket.lower) && bucket.upper > 0)
                bucket.lower = 0;
            else if (!histogram.usesCustomBuckets() && containsZero(bucket))
                narrowZeroBucket(histogram, bucket);
            if (bucket.lower >= value)
                return countBelow;
            if (bucket.upper > value)
                return std::isinf(bucket.upper) ? countBelow : countBelow + countUpTo(histogram, bucket, value);
            countBelow += bucket.count;
        }
        return std::isnan(histogram.sum) ? countBelow : histogram.count;
    };
    return (std::min(observationsUpTo(upper), histogram.count) - std::min(observationsUpTo(lower), histogram.count)) /
        histogram.count;
}

double varianceOf(const FloatHistogram& histogram)
{
    const double mean = histogram.sum / histogram.count;
    KahanSum squares;
    for (const NativeBucket& bucket : bucketsOf(histogram)) {
        if (bucket.count == 0)
            continue;
        double value = 0;
        if (histogram.usesCustomBuckets())
            value = (bucket.upper + bucket.lower) / 2;
        else if (!containsZero(bucket))
            value = std::copysign(std::sqrt(bucket.upper * bucket.lower), bucket.upper);
        const double distance = value - mean;
        squares.add(bucket.count * distance * distance);
    }
    return squares.guarded() / histogram.count;
}

} // namespace halab::promql::native
