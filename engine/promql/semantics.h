#pragma once

// What differs between the versions of PromQL. Parser, functions and evaluation ask for a behaviour by its name; nobody
// compares versions. Each behaviour was seen in the real programs 2.42, 2.53 and 3.5, or read in the source of 3.13.

namespace halab::promql {

namespace native {
class Store;
}

/// The number behind a behaviour is the first version that has it. Without any it is 2.42, which only the table in
/// semantics.cpp begins with: everybody else says whose PromQL is meant.
struct Semantics {
    int number = 242; ///< 305 for 3.5: which functions there are

    // Grammar
    bool quotesNames = false; ///< 2.53: {"a.b"}, {"a.b"="c"}
    bool quotesGroupedLabels = false; ///< 2.55: by ("a.b"), on ("a.b")
    bool mixesNumbersAndDurations = false; ///< 3.0: 5m is 300, x[300] is x[5m], and 1_000 has its digits in groups
    bool limitsSeries = false; ///< 2.54: limitk and limit_ratio are aggregations
    bool quotesFaultyParts =
        false; ///< 2.53: errors quote a regular expression as it is written, and name an unknown unit
    int atSign = 57385; ///< errors call @ by this number, because no version has a name for it

    // What --enable-feature switches on
    bool hasExperimentalFunctions = false; ///< promql-experimental-functions, known since 2.49
    bool calculatesDurations = false; ///< promql-duration-expr, known since 3.4: x[5m * 2]

    // What is selected
    bool opensWindows = false; ///< 3.0: a sample that is exactly as old as the range or the lookback is outside
    bool holdsWindows = false; ///< 2.51: x[5m] @ t is the same at every step, whatever stands around it
    bool matchesLineBreaks = false; ///< 3.0: a dot of a regular expression is any character
    bool takesAnyLabelName = false; ///< 3.0: label_replace(x, "a.b", …)

    // What is made of it
    bool dropsNameOfAtan2 = false; ///< 2.47
    bool extrapolatesFirst = false; ///< 2.51: rate goes half a step back before it asks where a counter was zero
    bool compensatesSums = false; ///< 2.55: sum and avg keep what rounding would lose
    bool spreadsInfinities = false; ///< 3.0: the deviation of one infinity or NaN is NaN, not 0
    bool forgivesRounding = false; ///< 2.49: buckets that shrink by a rounding error are equal
    bool takesFractionsOfBuckets = false; ///< 3.4: histogram_fraction of classic histograms
    bool keepsFirstParameter = false; ///< 2.53 alone: an aggregation's parameter is that of the first step at all steps
    bool replacesWorst = false; ///< 2.53: topk puts a better element where the worst was, and NaN is never better
    bool repeatsJoined = false; ///< 2.53 alone: label_join may give one series twice
    bool holdsInfinities = false; ///< 3.0: what is left of a sum that overflowed does not make its deviation NaN
    bool asksLimitsLate = false; ///< 3.5: topk(NaN, x) is an error only where there is an x

    // What is said beside it
    bool annotates = false; ///< 2.48: warnings and infos
    bool annotatesEarly = false; ///< 2.53 alone: rate speaks of a name even where one sample gives no result
    bool quotesLabelTwice = false; ///< 2.53 alone: count_values about its label
    bool tellsInfosApart = false; ///< 2.54: infos are no warnings
    bool namesMendedHistograms = false; ///< 2.54: the info on buckets that had to be mended says whose

    // After 3.5
    bool settlesParameters = false; ///< start(), end() and what never changes are found in an aggregation's parameter
    bool unwrapsStrings = false; ///< ("a") is "a"
    bool countsLostMatches = false; ///< a second match is an error even where a comparison leaves it out
    bool callsInDurations = false; ///< x[max_of(step(), 5m)], x[range()], where durations are calculated
    bool annotatesAnew = false; ///< warns of sort in a range query, and knows where a subquery stands

    static const Semantics v2_42, v2_53, v3_5, v3_13, v3_14;
    static const Semantics& newest();
    /// --enable-feature=promql-3: the grammar and the functions of 2.42, evaluated as the newest versions do.
    static const Semantics v3;

    // Of a range query, in seconds: what step() and range() are in a duration
    double queryStep = 0, queryRange = 0;

    // Of a unit test of rules
    native::Store* histograms = nullptr; ///< there may be native histograms, and they are here

private:
    struct Table;
    constexpr Semantics() = default;
};

} // namespace halab::promql
