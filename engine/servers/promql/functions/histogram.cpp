#include "base/gotext.h"
#include "promql/annotations.h"
#include "promql/evaluation/label_parts.h"
#include "promql/functions.h"
#include "promql/go_sort.h"

#include <algorithm>
#include <cmath>
#include <limits>

// Quantiles and fractions of classic histograms: series with an `le` label. The functions of native histograms are there by name;
// the head holds none, so they give nothing.

namespace halab::promql {

namespace histogram_family {

constexpr const char* bucketLabel = "le";
constexpr double infinity = std::numeric_limits<double>::infinity();
constexpr double nan = std::numeric_limits<double>::quiet_NaN();

struct Bucket {
    double upperBound = 0;
    double count = 0;
};

/// Adds up buckets of equal bounds. Sorted by bound before.
std::vector<Bucket> merged(const std::vector<Bucket>& buckets)
{
    std::vector<Bucket> out;
    for (const auto& bucket : buckets) {
        if (!out.empty() && out.back().upperBound == bucket.upperBound)
            out.back().count += bucket.count;
        else
            out.push_back(bucket);
    }
    return out;
}

/// Makes counts monotonic, which they may not be because scrapes are not atomic. Later versions take for equal what
/// differs by rounding alone. Returns what had to be repaired beyond that.
BucketRepair makeMonotonic(std::vector<Bucket>& buckets, bool forgivesRounding)
{
    constexpr double rounding = 1e-12;
    BucketRepair repair;
    double highest = -infinity;
    for (auto& bucket : buckets) {
        const double change = bucket.count - highest;
        const bool same =
            forgivesRounding && std::abs(change) < rounding * (std::abs(bucket.count) + std::abs(highest));
        if (change < 0 && !same)
            repair.merge({bucket.upperBound, bucket.upperBound, -change});
        if (change < 0 || same)
            bucket.count = highest;
        else if (change > 0)
            highest = bucket.count;
    }
    return repair;
}

void sortByBound(std::vector<Bucket>& buckets)
{
    goSort(buckets, [](const Bucket& a, const Bucket& b) { return a.upperBound < b.upperBound; });
}

/// Sets `repair` if the counts were not monotonic.
double bucketQuantile(double q, std::vector<Bucket> buckets, const Semantics& semantics, BucketRepair& repair)
{
    if (std::isnan(q))
        return nan;
    if (q < 0)
        return -infinity;
    if (q > 1)
        return infinity;
    sortByBound(buckets);
    if (buckets.back().upperBound != infinity)
        return nan;
    buckets = merged(buckets);
    repair = makeMonotonic(buckets, semantics.toleratesBucketRounding);
    if (buckets.size() < 2)
        return nan;
    const double observations = buckets.back().count;
    if (observations == 0)
        return nan;
    double rank = q * observations;
    const auto last = buckets.size() - 1;
    // By halves, as the original: a count may be no number.
    std::size_t b = 0;
    for (auto end = last; b < end;) {
        const auto middle = (b + end) / 2;
        if (buckets[middle].count >= rank)
            end = middle;
        else
            b = middle + 1;
    }
    if (b == last)
        return buckets[last - 1].upperBound;
    if (b == 0 && buckets[0].upperBound <= 0)
        return buckets[0].upperBound;
    double start = 0;
    double count = buckets[b].count;
    if (b > 0) {
        start = buckets[b - 1].upperBound;
        count -= buckets[b - 1].count;
        rank -= buckets[b - 1].count;
    }
    return start + (buckets[b].upperBound - start) * (rank / count);
}

/// How many observations are up to `v`: a part of the bucket that it is in, none of one that has no end.
double observationsUpTo(double v, const std::vector<Bucket>& buckets)
{
    double start = buckets.front().upperBound > 0 ? 0 : -infinity;
    double before = 0;
    for (const auto& [end, count] : buckets) {
        if (v <= start)
            return before;
        if (v < end) {
            if (end == infinity)
                return before;
            if (start == -infinity)
                return count;
            return before + (count - before) * ((v - start) / (end - start));
        }
        start = end;
        before = count;
    }
    return before;
}

/// The share of the observations between two values.
double bucketFraction(double lower, double upper, std::vector<Bucket> buckets)
{
    sortByBound(buckets);
    if (buckets.back().upperBound != infinity)
        return nan;
    buckets = merged(buckets);
    makeMonotonic(buckets, true);
    const double observations = buckets.back().count;
    if (observations == 0 || std::isnan(lower) || std::isnan(upper))
        return nan;
    return lower >= upper ? 0 : (observationsUpTo(upper, buckets) - observationsUpTo(lower, buckets)) / observations;
}

/// The rows of one histogram; the labels are without the metric name, which tells histograms apart all the same.
struct Histogram {
    model::Labels labels;
    std::string name; ///< of the metric, if it still has one
    std::vector<std::pair<double, const Row*>> bounds;
};

std::string_view nameOf(const Block& block, const Row& row)
{
    return block.nameDropped ? std::string_view{} : row.metric.get(model::metricNameLabel);
}

/// How an annotation says which histogram it is about. Only the newest versions keep quiet where it has no name.
std::string whoseText(const Semantics& semantics, std::string_view name)
{
    if (semantics.describesRepairedBuckets)
        return {};
    return name.empty() && semantics.hasRevisedAnnotations ? "" : " for metric name " + goQuote(name);
}

std::vector<Histogram> histograms(const BlockCall& call, std::size_t argument)
{
    const auto& block = call.vector(argument);
    std::vector<Histogram> found; // in the order in which they are met
    const LabelPart shown({bucketLabel}, false, block.nameDropped);
    PartIndex index(block.nameDropped ? shown : LabelPart::withName({bucketLabel}));
    for (const auto& row : block.rows) {
        double bound = 0;
        if (const auto le = row.metric.get(bucketLabel); !goParseFloat(le, bound)) {
            if (call.annotations != nullptr)
                call.annotations->badBucketLabel(
                    le, whoseText(call.semantics, nameOf(block, row)), *call.call.arguments[argument]);
            continue;
        }
        const auto number = index.insert(row.metric);
        if (number == found.size())
            found.push_back({shown.of(row.metric), std::string(nameOf(block, row)), {}});
        found[number].bounds.emplace_back(bound, &row);
    }
    return found;
}

/// f(histogram, step, buckets) of each histogram in an argument.
template <class F>
Block mapHistograms(const BlockCall& call, std::size_t argument, F f)
{
    const auto& block = call.vector(argument);
    Block out;
    std::vector<double> cells(call.grid.steps);
    std::vector<Bucket> buckets;
    auto found = histograms(call, argument);
    for (auto& histogram : found) {
        for (std::size_t step = 0; step < call.grid.steps && !call.stop.isStopped(); ++step) {
            buckets.clear();
            for (const auto& [bound, row] : histogram.bounds)
                if (const double count = block.at(*row, step); !isAbsent(count))
                    buckets.push_back({bound, count});
            cells[step] = buckets.empty() ? absentCell() : f(histogram, step, buckets);
            if (!buckets.empty())
                histogram.name.clear(); // the original knows it at the first step alone
        }
        out.append(histogram.labels, cells);
    }
    out.distinct = block.nameDropped; // else two may differ by their names alone
    return out;
}

/// What is said of a histogram that had to be mended.
void annotateMended(const BlockCall& call, const Histogram& histogram, const BucketRepair& repair, std::size_t step)
{
    if (call.annotations == nullptr)
        return;
    if (call.semantics.describesRepairedBuckets)
        return call.annotations->addBucketRepair(*call.call.arguments[1], repair, call.grid.time(step));
    const auto name = call.semantics.namesRepairedHistograms ? histogram.name : std::string();
    call.annotations->notMonotonic(*call.call.arguments[1], whoseText(call.semantics, name));
}

Result<Block> histogramQuantile(BlockCall& call)
{
    auto out = mapHistograms(
        call, 1, [&](const Histogram& histogram, std::size_t step, const std::vector<Bucket>& buckets) {
            BucketRepair repair;
            const double value = bucketQuantile(call.number(0, step), buckets, call.semantics, repair);
            if (!repair.isEmpty())
                annotateMended(call, histogram, repair, step);
            return value;
        });
    if (call.annotations != nullptr) {
        for (std::size_t step = 0; step < call.grid.steps; ++step)
            call.annotations->checkQuantile(call.number(0, step), placeOfNumber(*call.call.arguments[0]));
    }
    return out;
}

Result<Block> histogramFraction(BlockCall& call)
{
    if (!call.semantics.hasClassicHistogramFraction)
        return Block{};
    return mapHistograms(call, 2, [&](const Histogram&, std::size_t step, const std::vector<Bucket>& buckets) {
        return bucketFraction(call.number(0, step), call.number(1, step), buckets);
    });
}

Result<Block> nativeOnly(BlockCall&) { return Block{}; }

} // namespace histogram_family

std::vector<Function> histogramFunctions()
{
    using namespace histogram_family;
    using enum ValueType;
    return {
        {"histogram_quantile", {Scalar, Vector}, 0, Vector, histogramQuantile},
        {"histogram_avg", {Vector}, 0, Vector, nativeOnly, 251},
        {"histogram_count", {Vector}, 0, Vector, nativeOnly},
        {"histogram_stddev", {Vector}, 0, Vector, nativeOnly, 247},
        {"histogram_stdvar", {Vector}, 0, Vector, nativeOnly, 247},
        {"histogram_sum", {Vector}, 0, Vector, nativeOnly},
        {"histogram_fraction", {Scalar, Scalar, Vector}, 0, Vector, histogramFraction},
    };
}

} // namespace halab::promql
