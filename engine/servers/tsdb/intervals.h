#pragma once

// Deleted times of a series: closed intervals, in order, disjoint and not touching.

#include <cstdint>
#include <vector>

namespace halab::tsdb {

/// Milliseconds since 1970, both ends included.
struct Interval {
    std::int64_t mint = 0;
    std::int64_t maxt = 0;
    bool contains(std::int64_t t) const { return mint <= t && t <= maxt; }
    bool operator==(const Interval&) const = default;
};

using Intervals = std::vector<Interval>;

/// Adds an interval and joins those that meet it; [1, 2] and [3, 4] become [1, 4].
void addInterval(Intervals& intervals, Interval added);
/// Whether `t` is in one of them.
bool containsTime(const Intervals& intervals, std::int64_t t);
/// Whether one of them holds all of `range`.
bool coversInterval(const Intervals& intervals, Interval range);

} // namespace halab::tsdb
