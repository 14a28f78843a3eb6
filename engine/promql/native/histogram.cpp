#include "promql/native/histogram.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

// Arithmetic on native histograms, and counter reset detection.

namespace halab::promql::native {

namespace arithmetic {

/// Returns a + factor * b, bucket by bucket. Both must be sorted by index.
Counts merged(const Counts& a, const Counts& b, double factor)
{
    Counts out;
    out.reserve(a.size() + b.size());
    auto other = b.begin();
    for (const auto& [number, count] : a) {
        for (; other != b.end() && other->first < number; ++other)
            out.emplace_back(other->first, factor * other->second);
        const bool isInBoth = other != b.end() && other->first == number;
        out.emplace_back(number, isInBoth ? count + factor * other->second : count);
        if (isInBoth)
            ++other;
    }
    for (; other != b.end(); ++other)
        out.emplace_back(other->first, factor * other->second);
    return out;
}

/// Returns the counts for a schema that is lower by `steps`.
Counts reduced(const Counts& counts, int steps)
{
    Counts out;
    for (const auto& [number, count] : counts) {
        const auto wider = ((number - 1) >> steps) + 1;
        if (!out.empty() && out.back().first == wider)
            out.back().second += count;
        else
            out.emplace_back(wider, count);
    }
    return out;
}

double lowerBoundOf(const Histogram& histogram, std::int32_t number) { return upperBoundOf(histogram, number - 1); }

/// Returns the count and threshold that the zero bucket would have if it were widened to `threshold`. A threshold
/// inside a non-empty bucket is raised to that bucket's upper bound.
std::pair<double, double> zeroCountUpTo(const Histogram& histogram, double threshold)
{
    while (threshold != histogram.zeroThreshold) {
        double count = histogram.zeroCount;
        bool hasGrown = false;
        for (const auto* side : {&histogram.positive, &histogram.negative})
            for (const auto& [number, own] : *side) {
                if (lowerBoundOf(histogram, number) >= threshold)
                    break;
                count += own;
                const double upper = upperBoundOf(histogram, number);
                if (upper <= threshold)
                    continue;
                if (own != 0) {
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

void widenZero(Histogram& histogram, double threshold)
{
    std::tie(histogram.zeroCount, histogram.zeroThreshold) = zeroCountUpTo(histogram, threshold);
    for (auto* side : {&histogram.positive, &histogram.negative})
        std::erase_if(
            *side, [&](const auto& bucket) { return lowerBoundOf(histogram, bucket.first) < histogram.zeroThreshold; });
}

/// Widens the zero bucket of `histogram` to a threshold that suits both histograms. Returns the zero count that `other`
/// would have with that threshold.
double reconcileZero(Histogram& histogram, const Histogram& other)
{
    double count = other.zeroCount;
    double threshold = other.zeroThreshold;
    while (threshold != histogram.zeroThreshold) {
        if (histogram.zeroThreshold > threshold)
            std::tie(count, threshold) = zeroCountUpTo(other, histogram.zeroThreshold);
        if (threshold > histogram.zeroThreshold)
            widenZero(histogram, threshold);
    }
    return count;
}

void mergeHints(Histogram& histogram, Hint other)
{
    if (other == histogram.hint || histogram.hint == Hint::Gauge)
        return;
    histogram.hint = other == Hint::Gauge ? Hint::Gauge : Hint::Unknown;
}

bool isLess(const Counts& current, const Counts& previous)
{
    return std::ranges::any_of(previous, [&](const auto& bucket) {
        const auto found = std::ranges::lower_bound(current, bucket.first, {}, &Counts::value_type::first);
        const bool isThere = found != current.end() && found->first == bucket.first;
        return isThere ? found->second < bucket.second : bucket.second != 0;
    });
}

/// Returns the buckets that are not covered by a zero bucket with this threshold.
Counts beyond(const Histogram& histogram, const Counts& counts, double threshold)
{
    Counts out;
    std::ranges::copy_if(counts, std::back_inserter(out),
        [&](const auto& bucket) { return histogram.isCustom() || upperBoundOf(histogram, bucket.first) > threshold; });
    return out;
}

/// Returns the mantissa, between 0.5 and 1, of a bucket's upper bound. It is built from repeated square roots of 2, so
/// that it is rounded like Prometheus' table.
double boundWithin(int schema, std::int32_t number)
{
    double root = 2;
    double bound = 0.5;
    for (int bit = schema - 1; bit >= 0; --bit) {
        root = std::sqrt(root);
        if ((number >> bit & 1) != 0)
            bound = bit == schema - 1 ? 1 / root : bound * root;
    }
    return bound;
}

bool areSame(double a, double b) { return std::bit_cast<std::uint64_t>(a) == std::bit_cast<std::uint64_t>(b); }

} // namespace arithmetic

double upperBoundOf(const Histogram& histogram, std::int32_t number)
{
    constexpr double infinity = std::numeric_limits<double>::infinity();
    constexpr double largest = std::numeric_limits<double>::max();
    if (histogram.isCustom()) {
        const auto count = static_cast<std::int32_t>(histogram.bounds.size());
        if (number >= 0 && number < count)
            return histogram.bounds[static_cast<std::size_t>(number)];
        return number < 0 ? -infinity : infinity;
    }
    if (histogram.schema < 0) {
        const double bound = std::ldexp(1.0, static_cast<int>(static_cast<std::int64_t>(number) << -histogram.schema));
        return std::isinf(bound) ? largest : bound;
    }
    const double bound =
        std::ldexp(arithmetic::boundWithin(histogram.schema, number), (number >> histogram.schema) + 1);
    return std::isinf(bound) ? largest : bound;
}

void compact(Histogram& histogram)
{
    for (auto* side : {&histogram.positive, &histogram.negative})
        std::erase_if(*side, [](const auto& bucket) { return bucket.second == 0; });
}

void reduce(Histogram& histogram, int schema)
{
    if (schema >= histogram.schema)
        return;
    for (auto* side : {&histogram.positive, &histogram.negative})
        *side = arithmetic::reduced(*side, histogram.schema - schema);
    histogram.schema = schema;
}

bool add(Histogram& histogram, const Histogram& other, double factor)
{
    using namespace arithmetic;
    if (histogram.isCustom() != other.isCustom() || histogram.bounds != other.bounds)
        return false;
    mergeHints(histogram, other.hint);
    if (!histogram.isCustom())
        histogram.zeroCount += factor * reconcileZero(histogram, other);
    histogram.count += factor * other.count;
    histogram.sum += factor * other.sum;
    Histogram added = other;
    reduce(histogram, other.schema);
    reduce(added, histogram.schema);
    const auto put = [&](Counts& to, const Counts& from) {
        to = merged(to, beyond(added, from, histogram.zeroThreshold), factor);
    };
    put(histogram.positive, added.positive);
    put(histogram.negative, added.negative);
    return true;
}

Histogram multiplied(Histogram histogram, double factor)
{
    for (double* value : {&histogram.zeroCount, &histogram.count, &histogram.sum})
        *value *= factor;
    for (auto* side : {&histogram.positive, &histogram.negative})
        for (auto& bucket : *side)
            bucket.second *= factor;
    return histogram;
}

Histogram divided(Histogram histogram, double by)
{
    for (double* value : {&histogram.zeroCount, &histogram.count, &histogram.sum})
        *value /= by;
    for (auto* side : {&histogram.positive, &histogram.negative}) {
        if (by == 0)
            side->clear();
        for (auto& bucket : *side)
            bucket.second /= by;
    }
    return histogram;
}

bool combine(const std::vector<const Histogram*>& all, bool isMean, Histogram& out)
{
    out = *all.front();
    double count = 1;
    for (std::size_t i = 1; i < all.size(); ++i) {
        ++count;
        if (!isMean) {
            if (!add(out, *all[i], 1))
                return false;
            continue;
        }
        Histogram change = divided(*all[i], count);
        if (!add(change, divided(out, count), -1) || !add(out, change, 1))
            return false;
    }
    return true;
}

bool areEqual(const Histogram& a, const Histogram& b)
{
    using arithmetic::areSame;
    const auto areSameCounts = [](const Counts& one, const Counts& other) {
        return std::ranges::equal(
            one, other, [](const auto& x, const auto& y) { return x.first == y.first && areSame(x.second, y.second); });
    };
    return a.schema == b.schema && areSame(a.count, b.count) && areSame(a.sum, b.sum) && a.bounds == b.bounds &&
        a.zeroThreshold == b.zeroThreshold && areSame(a.zeroCount, b.zeroCount) &&
        areSameCounts(a.positive, b.positive) && areSameCounts(a.negative, b.negative);
}

bool isReset(const Histogram& current, const Histogram& previous)
{
    return current.hint == Hint::Reset || (current.hint != Hint::NotReset && hasFallen(current, previous));
}

bool hasFallen(const Histogram& current, const Histogram& previous)
{
    using namespace arithmetic;
    if (current.count < previous.count || current.isCustom() != previous.isCustom() ||
        current.bounds != previous.bounds || current.schema > previous.schema ||
        current.zeroThreshold < previous.zeroThreshold)
        return true;
    if (current.isCustom())
        return isLess(current.positive, previous.positive);
    const auto [count, threshold] = zeroCountUpTo(previous, current.zeroThreshold);
    if (threshold != current.zeroThreshold || current.zeroCount < count)
        return true;
    Histogram before = previous;
    reduce(before, current.schema);
    const auto isLessBeyond = [&](const Counts& now, const Counts& then) {
        return isLess(beyond(current, now, current.zeroThreshold), beyond(before, then, current.zeroThreshold));
    };
    return isLessBeyond(current.positive, before.positive) || isLessBeyond(current.negative, before.negative);
}

} // namespace halab::promql::native
