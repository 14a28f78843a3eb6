#include "tsdb/intervals.h"

#include <algorithm>
#include <limits>

namespace halab::tsdb {

namespace {

constexpr auto endOfTime = std::numeric_limits<std::int64_t>::max();
constexpr auto startOfTime = std::numeric_limits<std::int64_t>::min();

/// The first interval that ends at `t` or later.
auto firstFrom(const Intervals& intervals, std::int64_t t)
{
    return std::lower_bound(intervals.begin(), intervals.end(), t,
        [](const Interval& interval, std::int64_t time) { return interval.maxt < time; });
}

} // namespace

void addInterval(Intervals& intervals, Interval added)
{
    // Those that overlap or touch it are one with it.
    const auto first = firstFrom(intervals, added.mint == startOfTime ? added.mint : added.mint - 1);
    const auto reach = added.maxt == endOfTime ? added.maxt : added.maxt + 1;
    auto last = first;
    for (; last != intervals.end() && last->mint <= reach; ++last) {
        added.mint = std::min(added.mint, last->mint);
        added.maxt = std::max(added.maxt, last->maxt);
    }
    intervals.insert(intervals.erase(first, last), added);
}

bool containsTime(const Intervals& intervals, std::int64_t t)
{
    const auto found = firstFrom(intervals, t);
    return found != intervals.end() && found->mint <= t;
}

bool coversInterval(const Intervals& intervals, Interval range)
{
    const auto found = firstFrom(intervals, range.mint);
    return found != intervals.end() && found->mint <= range.mint && range.maxt <= found->maxt;
}

} // namespace halab::tsdb
