#pragma once

// Identifies positions in a simulated run by step number. Simulated time jumps from event to event, and several events
// can be due at the same time, so a timestamp is not enough.

#include "host/world.h"

#include <cstdint>

namespace halab {

/// An optional interface through which a World (the runtime of a lab's nodes) reports how many events it has executed.
class StepCounter {
public:
    virtual ~StepCounter() = default;
    /// Returns the number of scheduled events that the World (the runtime of the lab's nodes) has executed since it
    /// started.
    virtual std::uint64_t steps() const = 0;
};

/// Returns the number of events that `world` has executed. Returns 0 for a world that is not reproducible, because such
/// a world does not count events.
std::uint64_t executedSteps(const World& world);

} // namespace halab
