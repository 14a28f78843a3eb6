#pragma once

// Measures the offset between a lab's clock and the clocks of programs outside the lab.

#include "host/network.h"

namespace halab {

/// Returns how far the clock of the program at `peer` is ahead of the world's clock. This is non-zero for programs
/// outside a lab that was paused, slowed down or sped up, and constant while both clocks run at the same speed.
Duration clockAhead(const Network& network, const SocketAddress& peer);

} // namespace halab
