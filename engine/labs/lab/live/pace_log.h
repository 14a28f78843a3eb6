#pragma once

// Tracks whether this computer keeps up with a lab: whether it reaches the requested speed, and how late timers run.

#include "host/world.h"

#include <deque>
#include <utility>

namespace halab::lab {

class PaceLog {
public:
    explicit PaceLog(const World& world)
        : m_world(world)
    {
    }

    /// Samples the world's pace; call it regularly. Returns true if the lab has just fallen below the requested speed
    /// or has just recovered.
    bool poll();

    /// Returns the speed to display: the requested speed, or the reached speed while the lab is running slow.
    double effectiveSpeed() const;
    /// Returns the total timer delay that this computer has caused after the time `since`. May overestimate.
    Duration lagSince(Time since) const;

private:
    const World& m_world;
    /// How far the lab's clock has fallen behind in total, as pairs of time and lag. An entry is added each time the
    /// lag grows.
    std::deque<std::pair<Time, Duration>> m_lagHistory;
    bool m_isSlow = false;
};

} // namespace halab::lab
