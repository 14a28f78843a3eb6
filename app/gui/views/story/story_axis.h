#pragma once

// Time from left to right. What one member did within a thousandth of a second stands apart, and quiet spans are
// folded, so that a wait of an hour leaves room for what happened at its ends.

#include "base/time.h"

#include <QtGlobal>

#include <chrono>
#include <vector>

namespace halab::app {

class StoryAxis {
public:
    /// Something that needs room of its own in its lane.
    struct Knot {
        Time at = zeroTime;
        int lane = 0;
    };
    /// A quiet span that is left out.
    struct Fold {
        qreal left = 0, right = 0;
        Duration span{}; ///< what is not there
    };

    StoryAxis() = default;
    /// `knots` in order of time; those before `from` and after `until` are left out.
    StoryAxis(const std::vector<Knot>& all, Time from, Time until, qreal left, qreal right);

    qreal xOf(Time at) const; ///< of times outside: at the rim, or just beyond it
    Time timeAt(qreal x) const;
    const std::vector<Fold>& folds() const { return m_folds; }

    /// Longer spans without a knot are folded.
    static constexpr Duration quietMax = std::chrono::seconds{3};

private:
    struct Point {
        Time at = zeroTime;
        qreal x = 0;
    };

    /// Places all knots from 0 on; returns how far they reach.
    qreal place(const std::vector<Knot>& knots, qreal apart, qreal aSecond);
    void fold();

    std::vector<Point> m_points; ///< a time each, in order
    std::vector<Fold> m_folds;
    qreal m_left = 0, m_right = 0;
};

} // namespace halab::app
