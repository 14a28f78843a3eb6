#include "lab/pilot/skipping_speed.h"

#include "lab/session.h"

#include <algorithm>

namespace halab::lab {

double findSkippingSpeed(const Exercise& exercise)
{
    // A check sees a change after at most 200 ms of wall-clock time, which then is a tenth of its window.
    constexpr Duration windowInWallTime = std::chrono::seconds{2};
    constexpr double testedSpeed = 5; // lab.every_lab_loopback solves the shortest windows at this speed
    double speed = speedMax;
    for (const auto& step : exercise.steps)
        for (const auto& check : step.checks)
            if (check.temporal.kind != Temporal::Kind::Once)
                speed = std::min(speed, seconds(check.temporal.to) / seconds(windowInWallTime));
    return std::max(speed, testedSpeed);
}

} // namespace halab::lab
