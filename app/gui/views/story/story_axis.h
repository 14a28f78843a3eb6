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
    /// A point in time that needs its own horizontal space in a lane.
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
    /// Fits the anchors between `from` and `until` into `left`…`right`. `allAnchors` must be sorted by time.
    StoryAxis(const std::vector<Anchor>& allAnchors, Time from, Time until, qreal left, qreal right);

    qreal xOf(Time at) const; ///< Times out of range map to just beyond the edge.
    Time timeAt(qreal x) const;
    const std::vector<Fold>& folds() const { return m_folds; }

    /// If the time between two anchors is longer than this, its middle is cut out of the axis.
    static constexpr Duration idleDurationMax = std::chrono::seconds{3};

private:
    struct Point {
        Time at = zeroTime;
        qreal x = 0;
    };

    /// Fills m_points, starting at x = 0. Returns the x coordinate of the last anchor.
    qreal placeAnchors(const std::vector<Anchor>& anchors, qreal spacing, qreal pixelsPerSecond);
    void foldIdlePeriods();

    std::vector<Point> m_points; ///< The piecewise linear mapping from time to x, sorted by time.
    std::vector<Fold> m_folds;
    qreal m_left = 0, m_right = 0;
};

} // namespace halab::app
