#pragma once

// Measures the offset between a lab's clock and the clocks of programs outside the lab.

#include "host/network.h"

namespace halab {

/// Returns how far the clock of the program at `peer` is ahead of the world's clock. Pausing a lab or changing its
/// speed creates such an offset for programs outside the lab. The offset stays constant while both clocks run at the
/// same speed.
Duration clockAhead(const Network& network, const SocketAddress& peer);

} // namespace halab
