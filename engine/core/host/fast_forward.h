#pragma once

// Skips the idle time of a loopback world while a lab prepares a step: during its warm-up, and while it repeats
// finished steps or moves. These functions have no effect on other worlds. A simulation has no pace of its own, and
// real programs use the machine's clock.

#include "host/world.h"

namespace halab {

/// Limits a fast-forward, so that work on other threads (host/aside.h) ends before its timeout.
inline constexpr double fastForwardSpeed = 100;

/// The optional interface of a World that implements the functions below.
class FastForwardControl {
public:
    virtual ~FastForwardControl() = default;
    virtual void setFastForward(bool on) = 0;
    virtual bool isFastForwarding() const = 0;
    virtual void backdateClock(Duration duration) = 0;
};

/// Starts or ends a fast-forward. World::speed() keeps the user's choice, and a pause still stops time.
void setFastForward(World& world, bool on);
bool isFastForwarding(const World& world);
/// Sets the date of a world without hosts back, so that it matches the machine's once `duration` has been skipped.
void backdateClock(World& world, Duration duration);

} // namespace halab
