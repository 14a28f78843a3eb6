#pragma once

#include "host/loopback/wall_timeline.h"

#include <algorithm>

namespace halab::loopback {

/// The real timeline of this machine. Timers use the steady clock, which is monotonic and stops during suspend. The
/// date comes from the system clock, including any adjustments to it.
class MachineTimeline final : public WallTimeline {
public:
    explicit MachineTimeline(MachineClocks clocks)
        : WallTimeline(std::move(clocks))
        , m_start(this->clocks().steady())
    {
    }
    ~MachineTimeline() override { clear(); }

    Duration elapsed() const override { return clocks().steady() - m_start; }
    Time wall() const override { return clocks().wall(); }

protected:
    std::optional<Duration> wallUntil(Duration when) const override
    {
        return std::max(when - elapsed(), Duration::zero());
    }

private:
    Duration m_start;
};

} // namespace halab::loopback
