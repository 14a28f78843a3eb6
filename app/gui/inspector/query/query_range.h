#pragma once

// The three fields of time above an answer, as text: how far back, until when, in which steps. Pure.

#include "base/result.h"
#include "base/time.h"

#include <QString>

namespace halab::app {

struct RangeFields {
    QString range = QStringLiteral("1h"); ///< Covers a whole lab, because rangeOf() begins with the lab.
    QString end;  ///< empty: now
    QString step; ///< empty: one that suits the range
};

struct QueryRange {
    double start = 0, end = 0; ///< seconds since 1970
    double step = 1;           ///< seconds
};

/// The node answers no more points a series.
inline constexpr int rangePointsMax = 11'000;

/// "now", "" → `now`. "01:48.0" and "1:02:03" count from the lab's begin. Otherwise seconds since 1970 or RFC 3339.
Result<double> momentOf(const QString& text, Time now, Time labStart);

/// Begins with the lab where it would begin before it.
Result<QueryRange> rangeOf(const RangeFields& fields, Time now, Time labStart);

/// The neighbour of a range among the usual ones: 1m, 5m, 15m, 30m, 1h, 2h, 6h, 12h, 1d, …
QString neighbourRange(const QString& range, int direction);

/// "-01:30", "01:48", "1:00:05": seconds since the lab's begin; tenths where `step` is below a second.
QString momentText(double seconds, Time labStart, bool tenths = false);

} // namespace halab::app
