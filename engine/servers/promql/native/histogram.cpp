#include "promql/native/histogram.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

// Arithmetic on native histograms, and counter reset detection.

namespace halab::promql::native {

namespace {

/// Returns a + factor * b, bucket by bucket. Both must be sorted by index.
BucketCounts mergeCounts(const BucketCounts& a, const BucketCounts& b, double factor)
{
    BucketCounts out;
    out.reserve(a.size() + b.size());
    auto other = b.begin();
    for (const auto& [index, count] : a) {
        for (; other != b.end() && other->first < index; ++other)
            out.emplace_back(other->first, factor * other->second);
        const bool isInBoth = other != b.end() && other->first == index;
        out.emplace_back(index, isInBoth ? count + factor * other->second : count);
        if (isInBoth)
            ++other;
    }
    for (; other != b.end(); ++other)
        out.emplace_back(other->first, factor * other->second);
    return out;
}

/// Returns a native histogram's bucket counts at a lower resolution. The schema decreases by `steps`, and each step
/// merges pairs of adjacent buckets.
BucketCounts reduceCounts(const BucketCounts& counts, int steps)
{
    BucketCounts out;
    for (const auto& [index, count] : counts) {
        const auto mergedIndex = ((index - 1) >> steps) + 1;
        if (!out.empty() && out.back().first == mergedIndex)
            out.back().second += count;
        else
            out.emplace_back(mergedIndex, count);
    }
    return out;
}

double lowerBoundOf(const FloatHistogram& histogram, std::int32_t index) { return upperBoundOf(histogram, index - 1); }

/// Returns the count and threshold that the zero bucket would have if it were widened to `threshold`. A threshold
/// inside a non-empty bucket is raised to that bucket's upper bound.
std::pair<double, double> zeroCountUpTo(const FloatHistogram& histogram, double threshold)
{
    while (threshold != histogram.zeroThreshold) {
        double count = histogram.zeroCount;
        bool hasGrown = false;
        for (const auto* side : {&histogram.positive, &histogram.negative})
            for (const auto& [index, bucketCount] : *side) {
                if (lowerBoundOf(histogram, index) >= threshold)
                    break;
                count += bucketCount;
                const double upper = upperBoundOf(histogram, index);
                if (upper <= threshold)
                    continue;
                if (bucketCount != 0) {
                    threshold = upper;
                    hasGrown = side == &histogram.negative; // the positive side must then be scanned again
                }
                break;
            }
        if (!hasGrown)
            return {count, threshold};
    }
    return {histogram.zeroCount, threshold};
}

void widenZeroBucket(FloatHistogram& histogram, double threshold)
{
    std::tie(histogram.zeroCount, histogram.zeroThreshold) = zeroCountUpTo(histogram, threshold);
    for (auto* side : {&histogram.positive, &histogram.negative})
        std::erase_if(
            *side, [&](const auto& bucket) { return lowerBoundOf(histogram, bucket.first) < histogram.zeroThreshold; });
}

/// Widens the zero bucket of `histogram` to a threshold that suits both histograms. Returns the zero count that `other`
/// would have with that threshold.
double reconcileZeroBuckets(FloatHistogram& histogram, const FloatHistogram& other)
{
    double count = other.zeroCount;
    double threshold = other.zeroThreshold;
    while (threshold != histogram.zeroThreshold) {
        if (histogram.zeroThreshold > threshold)
            std::tie(count, threshold) = zeroCountUpTo(other, histogram.zeroThreshold);
        if (threshold > histogram.zeroThreshold)
            widenZeroBucket(histogram, threshold);
    }
    return count;
}

void mergeHints(FloatHistogram& histogram, CounterResetHint other)
{
    if (other == histogram.hint || histogram.hint == CounterResetHint::Gauge)
        return;
    histogram.hint = other == CounterResetHint::Gauge ? CounterResetHint::Gauge : CounterResetHint::Unknown;
}

bool hasDecreasedBucket(const BucketCounts& current, const BucketCounts& previous)
{
    return std::ranges::any_of(previous, [&](const auto& bucket) {
        const auto found = std::ranges::lower_bound(current, bucket.first, {}, &BucketCounts::value_type::first);
        const bool isPresent = found != current.end() && found->first == bucket.first;
        return isPresent ? found->second < bucket.second : bucket.second != 0;
    });
}

/// Returns the native histogram buckets in `counts` whose upper bound exceeds `threshold`, the limit of the zero
/// bucket. If the histogram has custom buckets, returns all of them.
BucketCounts bucketsAbove(const FloatHistogram& histogram, const BucketCounts& counts, double threshold)
{
    BucketCounts out;
    std::ranges::copy_if(counts, std::back_inserter(out), [&](const auto& bucket) {
        return histogram.usesCustomBuckets() || upperBoundOf(histogram, bucket.first) > threshold;
    });
    return out;
}

/// Returns the mantissa, between 0.5 and 1, of a bucket's upper bound. It is built from repeated square roots of 2, so
/// that it is rounded like Prometheus' table.
double boundMantissa(int schema, std::int32_t index)
{
    double root = 2;
    double bound = 0.5;
    for (int bit = schema - 1; bit >= 0; --bit) {
        root = std::sqrt(root);
        if ((index >> bit & 1) != 0)
            bound = bit == schema - 1 ? 1 / root : bound * root;
    }
    return bound;
}

bool haveSameBits(double a, double b) { return std::bit_cast<std::uint64_t>(a) == std::bit_cast<std::uint64_t>(b); }

} // namespace

double upperBoundOf(const FloatHistogram& histogram, std::int32_t index)
{
    constexpr double infinity = std::numeric_limits<double>::infinity();
    constexpr double largest = std::numeric_limits<double>::max();
    if (histogram.usesCustomBuckets()) {
        const auto count = static_cast<std::int32_t>(histogram.customBounds.size());
        if (index >= 0 && index < count)
            return histogram.customBounds[static_cast<std::size_t>(index)];
        return index < 0 ? -infinity : infinity;
    }
    if (histogram.schema < 0) {
        const double bound = std::ldexp(1.0, static_cast<int>(static_cast<std::int64_t>(index) << -histogram.schema));
        return std::isinf(bound) ? largest : bound;
    }
    const double bound = std::ldexp(boundMantissa(histogram.schema, index), (index >> histogram.schema) + 1);
    return std::isinf(bound) ? largest : bound;
}

void compact(FloatHistogram& histogram)
{
    for (auto* side : {&histogram.positive, &histogram.negative})
        std::erase_if(*side, [](const auto& bucket) { return bucket.second == 0; });
}

void reduceResolution(FloatHistogram& histogram, int schema)
{
    if (schema >= histogram.schema)
        return;
    for (auto* side : {&histogram.positive, &histogram.negative})
        *side = reduceCounts(*side, histogram.schema - schema);
    histogram.schema = schema;
}

bool add(FloatHistogram& histogram, const FloatHistogram& other, double factor)
{
    if (histogram.usesCustomBuckets() != other.usesCustomBuckets() || histogram.customBounds != other.customBounds)
        return false;
    mergeHints(histogram, other.hint);
    if (!histogram.usesCustomBuckets())
        histogram.zeroCount += factor * reconcileZeroBuckets(histogram, other);
    histogram.count += factor * other.count;
    histogram.sum += factor * other.sum;
    FloatHistogram added = other;
    reduceResolution(histogram, other.schema);
    reduceResolution(added, histogram.schema);
    const auto addCounts = [&](BucketCounts& to, const BucketCounts& from) {
        to = mergeCounts(to, bucketsAbove(added, from, histogram.zeroThreshold), factor);
    };
    addCounts(histogram.positive, added.positive);
    addCounts(histogram.negative, added.negative);
    return true;
}

FloatHistogram multiplied(FloatHistogram histogram, double factor)
{
    for (double* value : {&histogram.zeroCount, &histogram.count, &histogram.sum})
        *value *= factor;
    for (auto* side : {&histogram.positive, &histogram.negative})
        for (auto& bucket : *side)
            bucket.second *= factor;
    return histogram;
}

FloatHistogram divided(FloatHistogram histogram, double divisor)
{
    for (double* value : {&histogram.zeroCount, &histogram.count, &histogram.sum})
        *value /= divisor;
    for (auto* side : {&histogram.positive, &histogram.negative}) {
        if (divisor == 0)
            side->clear();
        for (auto& bucket : *side)
            bucket.second /= divisor;
    }
    return histogram;
}

bool combine(const std::vector<const FloatHistogram*>& histograms, bool isMean, FloatHistogram& out)
{
    out = *histograms.front();
    double count = 1;
    for (std::size_t i = 1; i < histograms.size(); ++i) {
        ++count;
        if (!isMean) {
            if (!add(out, *histograms[i], 1))
                return false;
            continue;
        }
        FloatHistogram change = divided(*histograms[i], count);
        if (!add(change, divided(out, count), -1) || !add(out, change, 1))
            return false;
    }
    return true;
}

bool areEqual(const FloatHistogram& a, const FloatHistogram& b)
{
    const auto areSameCounts = [](const BucketCounts& counts, const BucketCounts& other) {
        return std::ranges::equal(counts, other,
            [](const auto& x, const auto& y) { return x.first == y.first && haveSameBits(x.second, y.second); });
    };
    return a.schema == b.schema && haveSameBits(a.count, b.count) && haveSameBits(a.sum, b.sum) &&
        a.customBounds == b.customBounds && a.zeroThreshold == b.zeroThreshold &&
        haveSameBits(a.zeroCount, b.zeroCount) && areSameCounts(a.positive, b.positive) &&
        areSameCounts(a.negative, b.negative);
}

bool isCounterReset(const FloatHistogram& current, const FloatHistogram& previous)
{
    return current.hint == CounterResetHint::Reset ||
        (current.hint != CounterResetHint::NotReset && detectResetFromCounts(current, previous));
}

bool detectResetFromCounts(const FloatHistogram& current, const FloatHistogram& previous)
{
    if (current.count < previous.count || current.usesCustomBuckets() != previous.usesCustomBuckets() ||
        current.customBounds != previous.customBounds || current.schema > previous.schema ||
        current.zeroThreshold < previous.zeroThreshold)
        return true;
    if (current.usesCustomBuckets())
        return hasDecreasedBucket(current.positive, previous.positive);
    const auto [count, threshold] = zeroCountUpTo(previous, current.zeroThreshold);
    if (threshold != current.zeroThreshold || current.zeroCount < count)
        return true;
    FloatHistogram reducedPrevious = previous;
    reduceResolution(reducedPrevious, current.schema);
    const auto hasDecreased = [&](const BucketCounts& currentCounts, const BucketCounts& previousCounts) {
        return hasDecreasedBucket(bucketsAbove(current, currentCounts, current.zeroThreshold),
            bucketsAbove(reducedPrevious, previousCounts, current.zeroThreshold));
    };
    return hasDecreased(current.positive, reducedPrevious.positive) ||
        hasDecreased(current.negative, reducedPrevious.negative);
}

} // namespace halab::promql::native
