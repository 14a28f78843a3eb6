#pragma once

// The non-linear time axis of a notification story. If one member's events are only milliseconds apart, the axis
// spreads them out. Long idle periods are shortened, so that an hour's wait leaves space for the events before and
// after it.

#include "base/time.h"

#include <QtGlobal>

#include <chrono>
#include <vector>

namespace halab::app {

class StoryAxis {
public:
    /// The time and the lane (diagram row) of an event. The time axis stretches to keep the events of one lane apart.
    struct Anchor {
        Time at = zeroTime;
        int lane = 0;
    };
    /// An idle period that is cut out of the axis.
    struct Fold {
        qreal left = 0, right = 0;
        Duration omittedDuration{};
    };

    StoryAxis() = default;
    /// Builds a time axis between the x positions `left` and `right`. `allAnchors` are the times and lanes of the
    /// events to place, and must be sorted by time. Only the anchors between `from` and `until` are used.
    StoryAxis(const std::vector<Anchor>& allAnchors, Time from, Time until, qreal left, qreal right);

    /// Returns the x coordinate of the time `at`. A time outside the axis range maps to a point just beyond the nearer
    /// edge.
    qreal xOf(Time at) const;
    Time timeAt(qreal x) const;
    const std::vector<Fold>& folds() const { return m_folds; }

    /// The longest period without events that the time axis shows in full. The middle of a longer period is cut out.
    static constexpr Duration idleDurationMax = std::chrono::seconds{3};

private:
    struct Point {
        Time at = zeroTime;
        qreal x = 0;
    };

    /// Assigns an x coordinate to each event time in `anchors`, starting at 0, and stores the mapping in m_points.
    /// Events in the same lane are at least `spacing` pixels apart. Returns the last x coordinate.
    qreal placeAnchors(const std::vector<Anchor>& anchors, qreal spacing, qreal pixelsPerSecond);
    void foldIdlePeriods();

    std::vector<Point> m_points; ///< The piecewise linear mapping from time to x, sorted by time.
    std::vector<Fold> m_folds;
    qreal m_left = 0, m_right = 0;
};

} // namespace halab::app
