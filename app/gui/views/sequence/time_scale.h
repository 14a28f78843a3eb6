#pragma once

// A time axis to scale, as the lanes and the story of a step have it.

#include "base/time.h"

#include <QString>

#include <vector>

namespace halab::app {

/// The part of the run that is shown, over `left` to `right`.
struct TimeScale {
    Time from = zeroTime, to = zeroTime;
    qreal left = 0, right = 1;

    qreal xOf(Time at) const;
    Time timeAt(qreal x) const;
};

struct RulerMark {
    qreal x = 0;
    QString text; ///< "01:45"
};

/// Round times since `start`, at least `distance` pixels apart.
std::vector<RulerMark> rulerOf(const TimeScale& scale, Time start, qreal distance);

} // namespace halab::app
