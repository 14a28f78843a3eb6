#pragma once

// The linear time axis shared by the sequence diagram and the step story.

#include "base/time.h"

#include <QString>

#include <vector>

namespace halab::app {

/// Maps the visible time range `from`…`to` to the x coordinates `left`…`right`.
struct TimeScale {
    Time from = zeroTime, to = zeroTime;
    qreal left = 0, right = 1;

    qreal xOf(Time at) const;
    Time timeAt(qreal x) const;
};

/// A labelled tick on a time axis.
struct RulerMark {
    qreal x = 0;
    QString text; ///< The tick's label, such as "01:45".
};

/// Returns ticks at round times since `start`, at least `distance` pixels apart.
std::vector<RulerMark> computeRulerMarks(const TimeScale& scale, Time start, qreal distance);

} // namespace halab::app
