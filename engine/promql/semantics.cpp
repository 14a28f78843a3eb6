#include "promql/semantics.h"

namespace halab::promql {

struct Semantics::Table {
    static constexpr Semantics oldest() { return {}; }

    static constexpr Semantics middle()
    {
        Semantics s;
        s.number = 253;
        s.quotesNames = true;
        s.quotesFaultyParts = true;
        s.atSign = 57398;
        s.holdsWindows = true;
        s.dropsNameOfAtan2 = true;
        s.extrapolatesFirst = true;
        s.forgivesRounding = true;
        s.keepsFirstParameter = true;
        s.replacesWorst = true;
        s.repeatsJoined = true;
        s.annotates = true;
        s.annotatesEarly = true;
        s.quotesLabelTwice = true;
        return s;
    }

    /// Returns the evaluation behaviour of 3.x with the grammar of 2.42.
    static constexpr Semantics evaluatedAnew()
    {
        Semantics s;
        s.opensWindows = true;
        s.matchesLineBreaks = true;
        s.takesAnyLabelName = true;
        s.dropsNameOfAtan2 = true;
        s.extrapolatesFirst = true;
        s.compensatesSums = true;
        s.forgivesRounding = true;
        s.takesFractionsOfBuckets = true;
        s.replacesWorst = true;
        s.holdsInfinities = true;
        s.annotates = true;
        s.tellsInfosApart = true;
        return s;
    }

    static constexpr Semantics since305()
    {
        auto s = evaluatedAnew();
        s.number = 305;
        s.quotesNames = true;
        s.quotesGroupedLabels = true;
        s.mixesNumbersAndDurations = true;
        s.limitsSeries = true;
        s.quotesFaultyParts = true;
        s.atSign = 57400;
        s.holdsWindows = true;
        s.spreadsInfinities = true;
        s.asksLimitsLate = true;
        s.namesMendedHistograms = true;
        return s;
    }

    /// Adds the evaluation changes made after 3.5.
    static constexpr Semantics ahead(Semantics s)
    {
        s.settlesParameters = true;
        s.unwrapsStrings = true;
        s.countsLostMatches = true;
        s.annotatesAnew = true;
        return s;
    }

    static constexpr Semantics since313()
    {
        auto s = ahead(since305());
        s.number = 313;
        s.callsInDurations = true;
        s.asksLimitsLate = false;
        return s;
    }

    static constexpr Semantics since314()
    {
        auto s = since313();
        s.number = 314;
        s.calculatesDurations = true;
        return s;
    }
};

constexpr Semantics Semantics::v2_42 = Table::oldest();
constexpr Semantics Semantics::v2_53 = Table::middle();
constexpr Semantics Semantics::v3_5 = Table::since305();
constexpr Semantics Semantics::v3_13 = Table::since313();
constexpr Semantics Semantics::v3_14 = Table::since314();
constexpr Semantics Semantics::v3 = Table::ahead(Table::evaluatedAnew());

const Semantics& Semantics::newest() { return v3_13; }

} // namespace halab::promql
