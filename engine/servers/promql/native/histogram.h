#pragma once

// Native histograms, which are supported only in rule unit tests: `{{schema:1 count:5 sum:8 buckets:[2 3]}}`.
// Source: Prometheus 3.5 model/histogram/float_histogram.go.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::promql::native {

/// Whether the counter was reset since the previous sample of a histogram series.
enum class CounterResetHint { Unknown, Reset, NotReset, Gauge };

/// Pairs of bucket index and observation count, sorted by index.
using BucketCounts = std::vector<std::pair<std::int32_t, double>>;

struct FloatHistogram {
    static constexpr int customSchema = -53;

    CounterResetHint hint = CounterResetHint::Unknown;
    /// The bucket resolution: each power of two is divided into 2^schema buckets. customSchema means that
    /// `customBounds` defines the buckets.
    int schema = 0;
    double zeroThreshold = 0, zeroCount = 0;
    double count = 0, sum = 0;
    BucketCounts positive, negative;
    std::vector<double> customBounds; ///< the upper bounds of custom buckets

    bool usesCustomBuckets() const { return schema == customSchema; }
};

struct NativeBucket {
    double lower = 0, upper = 0, count = 0;
    bool isLowerInclusive = false, isUpperInclusive = true;
};

/// Returns the buckets with their bounds, in ascending order. An empty zero bucket is omitted. If `clipsAtZeroBucket`
/// is true, the other buckets are shortened so that they do not overlap the zero bucket.
std::vector<NativeBucket> bucketsOf(const FloatHistogram& histogram, bool clipsAtZeroBucket = true);
/// Returns the upper bound of the positive bucket with this index.
double upperBoundOf(const FloatHistogram& histogram, std::int32_t index);

/// Adds `other` to `histogram`, or subtracts it if `factor` is -1. Returns false if their buckets are incompatible.
bool add(FloatHistogram& histogram, const FloatHistogram& other, double factor);
FloatHistogram multiplied(FloatHistogram histogram, double factor);
FloatHistogram divided(FloatHistogram histogram, double divisor);
/// Computes the sum or the mean of one or more histograms. Returns false if their buckets are incompatible.
bool combine(const std::vector<const FloatHistogram*>& histograms, bool isMean, FloatHistogram& out);
/// Merges buckets to reach `schema`. Does nothing unless `schema` is lower than the histogram's schema.
void reduceResolution(FloatHistogram& histogram, int schema);
/// Removes empty buckets.
void compact(FloatHistogram& histogram);

/// Compares two histograms, ignoring their counter reset hints.
bool areEqual(const FloatHistogram& a, const FloatHistogram& b);
/// Returns true if the counter was reset between two native histograms. If the counter reset hint of `current` is Reset
/// or NotReset, the hint decides. Otherwise the counts and buckets are compared.
bool isCounterReset(const FloatHistogram& current, const FloatHistogram& previous);
/// Returns true if the counts or the bucket layout show a counter reset between two native histograms. Ignores the
/// histograms' counter reset hints.
bool detectResetFromCounts(const FloatHistogram& current, const FloatHistogram& previous);

double quantileOf(const FloatHistogram& histogram, double q);
/// Estimates the fraction of the observations between `lower` and `upper`.
double fractionOf(const FloatHistogram& histogram, double lower, double upper);
double varianceOf(const FloatHistogram& histogram);

/// Returns why the TSDB would reject the histogram, or an empty string if it is valid.
std::string validationError(const FloatHistogram& histogram);

/// Formats the histogram in the `{{…}}` notation of rule tests.
std::string formatDescription(const FloatHistogram& histogram);
/// Formats the histogram for display: "{count:2, sum:3, (0.5,1]:2}".
std::string formatHistogram(const FloatHistogram& histogram);

struct HistogramParseError {
    std::size_t position = 0; ///< the offset in the parsed text
    std::string message;
    bool pointsAtLineStart = false; ///< Prometheus reports this error at the start of the line
};
/// Parses the `{{…}}` notation of rule tests. `text` must start with "{{".
std::expected<FloatHistogram, HistogramParseError> parseDescription(std::string_view text);

} // namespace halab::promql::native
