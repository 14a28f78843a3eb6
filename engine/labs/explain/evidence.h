#pragma once

// Provenance of events from real servers: where they were observed, and which parts were inferred.

#include "host/trace.h"

#include <string>

namespace halab::explain {

/// Returns true if the whole event, or its sender, was inferred rather than observed. Returns false if only the event's
/// alert group was inferred.
bool isInferred(const Event& event);
/// Returns display text that says which part of `event` was inferred, such as "its group is concluded". Returns an
/// empty string if the whole event was observed.
std::string describeInference(const Event& event);

} // namespace halab::explain
