#pragma once

// The differences between PromQL versions. The parser, functions and evaluator test named behaviours instead of
// comparing versions. Each behaviour was observed in Prometheus 2.42, 2.53, 3.5 or 3.12, or read from the source
// of 3.13.

namespace halab::promql {

namespace native {
class HistogramStore;
}

/// The behaviours of one PromQL version. The defaults are those of 2.42. The default constructor is private, so that
/// callers must choose a version explicitly.
struct Semantics {
    int number = 242; ///< the release number (305 for 3.5), which selects the available functions

    // Grammar
    /// Since 2.53: metric and label names in a selector may be quoted, as in {"a.b"} and {"a.b"="c"}.
    bool allowsQuotedNames = false;
    bool allowsQuotedGroupingLabels = false; ///< Since 2.55: by ("a.b") and on ("a.b").
    /// Since 3.0: numbers and durations are interchangeable, so 5m is 300 and x[300] is x[5m]. Numbers may contain
    /// underscores: 1_000.
    bool mixesNumbersAndDurations = false;
    bool hasLimitAggregations = false; ///< Since 2.54: limitk and limit_ratio exist.
    /// Since 2.53: parse errors quote a regular expression as it was written, and name an unknown duration unit.
    bool hasDetailedParseErrors = false;
    /// The token number that parse errors print for @. It is 0 for versions that have a name for that token.
    int atTokenNumber = 57385;

    // Enabled with --enable-feature
    /// Whether experimental PromQL functions are enabled (--enable-feature=promql-experimental-functions, since 2.49).
    bool hasExperimentalFunctions = false;
    /// True if durations may contain arithmetic, as in x[5m * 2]. Enabled by the feature promql-duration-expr,
    /// available since 3.4.
    bool allowsDurationExpressions = false;

    // Selection
    /// Since 3.0: a sample that is exactly as old as the range or the lookback delta is excluded.
    bool hasLeftOpenRanges = false;
    /// Since 2.51: x[5m] @ t selects the same window at every step, whatever the enclosing expression is.
    bool pinsRangeAtTimestamp = false;
    bool dotMatchesNewline = false; ///< Since 3.0: a dot in a regular expression also matches a newline.
    /// Since 3.0: functions accept any label name, as in label_replace(x, "a.b", …).
    bool allowsUtf8LabelNames = false;

    // Evaluation
    bool dropsNameOfAtan2 = false; ///< Since 2.47: atan2 drops the metric name.
    /// Since 2.51: rate() applies its two extrapolation limits in a new order. The limit of half a sample interval
    /// comes first, then the limit at which the counter would be zero.
    bool limitsExtrapolationFirst = false;
    bool usesKahanSummation = false; ///< Since 2.55: sum and avg compensate for rounding errors.
    /// Since 3.0: the standard deviation of a single infinity or NaN is NaN instead of 0.
    bool deviationOfNonFiniteIsNan = false;
    /// Since 2.49: histogram bucket counts that decrease only by a rounding error are treated as equal.
    bool toleratesBucketRounding = false;
    bool hasClassicHistogramFraction = false; ///< Since 3.4: histogram_fraction accepts classic histograms.
    /// If true, an aggregation in a range query uses its parameter's value at the first time step for all steps. An
    /// example of such a parameter is the k of topk. True only for Prometheus 2.53.
    bool reusesFirstStepParameter = false;
    /// Since 2.53: topk overwrites the worst element of its heap with a better one, and NaN never counts as better.
    bool topkReplacesInPlace = false;
    bool labelJoinAllowsDuplicates = false; ///< Only 2.53: label_join may return two series with the same labels.
    /// Since 3.0: in stdvar_over_time and stddev_over_time, a sum that overflows stays infinite. In earlier releases,
    /// the compensation for rounding errors turns such a sum into NaN.
    bool preservesInfiniteSums = false;
    /// Only in Prometheus 3.5: topk(NaN, x) fails only at evaluation steps where x is not empty.
    bool validatesTopkLazily = false;

    // Annotations and messages
    bool hasAnnotations = false; ///< Since 2.48: queries return warnings and infos.
    /// Only 2.53: rate() adds its "might not be a counter" annotation even if it returns no result because the range
    /// has only one sample.
    bool annotatesWithoutResult = false;
    bool quotesLabelTwice = false; ///< Only 2.53: count_values quotes an invalid label name twice in its error.
    /// Since 2.54: a query's info-level annotations are returned separately from its warnings.
    bool separatesInfos = false;
    /// Since 2.54: the PromQL info annotation about repaired non-monotonic histogram buckets includes the metric name.
    bool namesRepairedHistograms = false;

    // After 3.5
    /// Whether start(), end() and step-invariant subexpressions are also resolved in an aggregation's parameter.
    bool preprocessesParameters = false;
    bool unwrapsStrings = false; ///< Whether a parenthesized string query, ("a"), evaluates to "a" instead of failing.
    /// Whether duplicate matches between the two vectors of a PromQL comparison are an error even if the comparison
    /// filters out the duplicates.
    bool rejectsFilteredDuplicates = false;
    /// Whether duration expressions may call functions: x[max_of(step(), 5m)], x[range()].
    bool allowsDurationFunctions = false;
    /// Whether sort() in a range query gets a warning, and annotations omit an empty metric name.
    bool hasRevisedAnnotations = false;
    bool placesSubqueries = false; ///< Whether an annotation about a subquery gives its position instead of 1:1.
    /// Whether annotations about classic histograms omit the metric name, and say which buckets were repaired.
    bool describesRepairedBuckets = false;
    /// Whether topk, bottomk, limitk and limit_ratio check their parameter at all steps before they select anything.
    bool validatesParameterFirst = false;

    static const Semantics v2_42, v2_53, v3_5, v3_13, v3_14;
    static const Semantics& newest();
    /// The PromQL semantics selected by --enable-feature=promql-3. They combine the grammar and functions of Prometheus
    /// 2.42 with the evaluation rules of the newest releases.
    static const Semantics v3;

    // The step and the length of a range query in seconds: the values of step() and range() in a duration expression.
    double queryStep = 0, queryRange = 0;

    /// The store of native histograms. It is nullptr except in rule unit tests.
    native::HistogramStore* histograms = nullptr;

private:
    /// Holds the factory functions for the PromQL semantics of each Prometheus release, such as v3_5. Defined in
    /// semantics.cpp.
    struct Table;
    constexpr Semantics() = default;
};

} // namespace halab::promql
