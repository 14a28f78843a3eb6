#pragma once

// Describes events in captions that claim nothing else. The narrator and demos use them when the lab's own do not
// apply: after a fault that no step asks for, and in the demo of a cluster without steps.

#include "host/trace.h"

#include <optional>
#include <string>

namespace halab::lab {

struct EventCaption {
    std::string text;
    /// Equal for events that tell an audience the same, such as one alert that fires on two servers.
    std::string topic;
};

/// Returns the caption of `event`, or std::nullopt if an audience need not know about it.
std::optional<EventCaption> findEventCaption(const Event& event);

struct StepOutcome;

/// Returns the banner above the topology view while that shows `outcome`.
std::string describeOutcome(const StepOutcome& outcome);

} // namespace halab::lab
