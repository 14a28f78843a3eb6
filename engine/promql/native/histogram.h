#pragma once

// Native histograms, which are supported only in rule unit tests: `{{schema:1 count:5 sum:8 buckets:[2 3]}}`.
// Source: Prometheus 3.5 model/histogram/float_histogram.go.

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::promql::native {

/// What is known about a counter reset between a histogram and the one before it.
enum class Hint { Unknown, Reset, NotReset, Gauge };

/// Pairs of bucket index and observation count, sorted by index.
using Counts = std::vector<std::pair<std::int32_t, double>>;

struct Histogram {
    static constexpr int customSchema = -53;

    Hint hint = Hint::Unknown;
    int schema = 0; ///< each power of two is divided into 2^schema buckets
    double zeroThreshold = 0, zeroCount = 0;
    double count = 0, sum = 0;
    Counts positive, negative;
    std::vector<double> bounds; ///< the upper bounds of custom buckets

    bool isCustom() const { return schema == customSchema; }
};

struct Bucket {
    double lower = 0, upper = 0, count = 0;
    bool hasLower = false, hasUpper = true;
};

/// Returns all buckets with their bounds, in ascending order. If `clipsAtZeroBucket` is true, a bucket that overlaps
/// the zero bucket starts where that one ends.
std::vector<Bucket> bucketsOf(const Histogram& histogram, bool areApart = true);
/// Returns the upper bound of the positive bucket with this index.
double upperBoundOf(const Histogram& histogram, std::int32_t number);

/// Adds `other` to `histogram`, or subtracts it if `factor` is -1. Returns false if their buckets are incompatible.
bool add(Histogram& histogram, const Histogram& other, double factor);
Histogram multiplied(Histogram histogram, double factor);
Histogram divided(Histogram histogram, double by);
/// Computes the sum or the mean of one or more histograms. Returns false if their buckets are incompatible.
bool combine(const std::vector<const Histogram*>& all, bool isMean, Histogram& out);
/// Merges buckets to reach `schema`. Does nothing unless that is lower than the current schema.
void reduce(Histogram& histogram, int schema);
/// Removes empty buckets.
void compact(Histogram& histogram);

/// Compares two histograms, ignoring their counter reset hints.
bool areEqual(const Histogram& a, const Histogram& b);
/// Returns true if the counter was reset between the two histograms. An explicit hint in `current` takes precedence.
bool isReset(const Histogram& current, const Histogram& previous);
/// Detects a counter reset from the counts and the bucket layout, ignoring the hints.
bool hasFallen(const Histogram& current, const Histogram& previous);

double quantileOf(const Histogram& histogram, double q);
/// Estimates the fraction of the observations between `lower` and `upper`.
double fractionOf(const Histogram& histogram, double lower, double upper);
double varianceOf(const Histogram& histogram);

/// Returns why the TSDB would reject the histogram, or an empty string if it is valid.
std::string faultIn(const Histogram& histogram);

/// Formats the histogram in the `{{…}}` notation of rule tests.
std::string descriptionOf(const Histogram& histogram);
/// Formats the histogram for display: "{count:2, sum:3, (0.5,1]:2}".
std::string plainTextOf(const Histogram& histogram);

struct DescriptionFault {
    std::size_t position = 0; ///< the offset in the parsed text
    std::string message;
    bool isAboutAll = false; ///< Prometheus reports this error at the start of the line
};
/// Parses the `{{…}}` notation of rule tests. `text` must start with "{{".
tl::expected<Histogram, DescriptionFault> readDescription(std::string_view text);

} // namespace halab::promql::native
