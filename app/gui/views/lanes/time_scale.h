#pragma once

// The time axis of a LaneView.

#include "base/time.h"

#include <QString>

#include <vector>

namespace halab::app {

/// Maps the visible time range `from`…`to` to the x coordinates `left`…`right`. The mapping is linear unless `points`
/// is set.
struct TimeScale {
    struct Point {
        Time at = zeroTime;
        qreal x = 0;
    };
    /// An idle period that is cut out of the axis.
    struct Fold {
        qreal left = 0, right = 0;
        Duration omittedDuration{};
    };

    Time from = zeroTime, to = zeroTime;
    qreal left = 0, right = 1;
    std::vector<Point> points = {}; ///< A piecewise linear mapping, sorted by time.
    std::vector<Fold> folds = {};

    qreal xOf(Time at) const;
    Time timeAt(qreal x) const;
};

/// A labelled tick on a time axis.
struct RulerMark {
    qreal x = 0;
    QString text; ///< The tick's label, such as "01:45".
};

/// Returns ticks at least `distance` pixels apart: at the points of a piecewise scale, or else at round times since
/// `start`. If a linear scale would get fewer than two ticks, they are closer.
std::vector<RulerMark> computeRulerMarks(const TimeScale& scale, Time start, qreal distance);

/// Formats `at` as lab time. If `labStart` is zeroTime, as for log files, returns the time of day in UTC.
QString laneTimeText(Time at, Time labStart);

} // namespace halab::app
