#pragma once

// Measures the offset between a lab's clock and the clocks of programs outside the lab.

#include "host/network.h"

namespace halab {

/// How far an external program's clock is ahead of the world's.
struct ClockOffset {
    /// Rounded up, and constant while both clocks run at the same speed. Zero if the offset is negligible.
    Duration rounded{};
    Duration exact{};
};

/// Returns how far the clock of the program at `peer` is ahead of the world's clock. Pausing a lab or changing its
/// speed creates such an offset for programs outside the lab.
ClockOffset clockAhead(const Network& network, const SocketAddress& peer);

} // namespace halab
