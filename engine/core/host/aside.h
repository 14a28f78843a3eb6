#pragma once

// Computing that takes long and needs nothing of a node: the hash of a password, a heavy query.

#include "host/clock.h"
#include "host/network.h"

#include <functional>

namespace halab {

/// Runs `work` beside the host's thread and then calls `done` on it, so that long computing does not stand in a
/// node's way. `work` must own all that it touches. Dropping the handle forgets it: the work goes on, but `done` does
/// not come. In virtual time `work` runs at once and `done` follows as an event of its own, so that a simulated world
/// stays repeatable.
[[nodiscard]] Call runAside(Clock& clock, std::function<void()> work, std::function<void()> done);

/// Steady time for measuring what the machine really takes, to be asked on any thread; always zero in virtual time.
/// Neither the speed of a world nor a pause shows in it.
std::function<Duration()> stopwatchOf(const Clock& clock);

} // namespace halab
