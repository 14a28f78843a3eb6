#include "promql/semantics.h"

namespace halab::promql {

struct Semantics::Table {
    static constexpr Semantics release242() { return {}; }

    static constexpr Semantics release253()
    {
        Semantics s;
        s.number = 253;
        s.allowsQuotedNames = true;
        s.hasDetailedParseErrors = true;
        s.atTokenNumber = 57398;
        s.pinsRangeAtTimestamp = true;
        s.dropsNameOfAtan2 = true;
        s.limitsExtrapolationFirst = true;
        s.toleratesBucketRounding = true;
        s.reusesFirstStepParameter = true;
        s.topkReplacesInPlace = true;
        s.labelJoinAllowsDuplicates = true;
        s.hasAnnotations = true;
        s.annotatesWithoutResult = true;
        s.quotesLabelTwice = true;
        return s;
    }

    /// Returns the evaluation behaviour of 3.x with the grammar of 2.42.
    static constexpr Semantics version3Evaluation()
    {
        Semantics s;
        s.hasLeftOpenRanges = true;
        s.dotMatchesNewline = true;
        s.allowsUtf8LabelNames = true;
        s.dropsNameOfAtan2 = true;
        s.limitsExtrapolationFirst = true;
        s.usesKahanSummation = true;
        s.toleratesBucketRounding = true;
        s.hasClassicHistogramFraction = true;
        s.topkReplacesInPlace = true;
        s.preservesInfiniteSums = true;
        s.hasAnnotations = true;
        s.separatesInfos = true;
        return s;
    }

    static constexpr Semantics release305()
    {
        auto s = version3Evaluation();
        s.number = 305;
        s.allowsQuotedNames = true;
        s.allowsQuotedGroupingLabels = true;
        s.mixesNumbersAndDurations = true;
        s.hasLimitAggregations = true;
        s.hasDetailedParseErrors = true;
        s.atTokenNumber = 57400;
        s.pinsRangeAtTimestamp = true;
        s.deviationOfNonFiniteIsNan = true;
        s.validatesTopkLazily = true;
        s.namesRepairedHistograms = true;
        return s;
    }

    /// Returns `s` with the PromQL evaluation changes enabled that Prometheus made after release 3.5.
    static constexpr Semantics withChangesAfter305(Semantics s)
    {
        s.preprocessesParameters = true;
        s.unwrapsStrings = true;
        s.rejectsFilteredDuplicates = true;
        s.hasRevisedAnnotations = true;
        s.placesSubqueries = true;
        return s;
    }

    static constexpr Semantics release313()
    {
        auto s = withChangesAfter305(release305());
        s.number = 313;
        s.allowsDurationFunctions = true;
        s.atTokenNumber = 0;
        s.validatesTopkLazily = false;
        s.validatesParameterFirst = true;
        s.describesRepairedBuckets = true;
        s.placesSubqueries = false;
        return s;
    }

    static constexpr Semantics release314()
    {
        auto s = release313();
        s.number = 314;
        s.allowsDurationExpressions = true;
        return s;
    }
};

constexpr Semantics Semantics::v2_42 = Table::release242();
constexpr Semantics Semantics::v2_53 = Table::release253();
constexpr Semantics Semantics::v3_5 = Table::release305();
constexpr Semantics Semantics::v3_13 = Table::release313();
constexpr Semantics Semantics::v3_14 = Table::release314();
constexpr Semantics Semantics::v3 = Table::withChangesAfter305(Table::version3Evaluation());

const Semantics& Semantics::newest() { return v3_13; }

} // namespace halab::promql
