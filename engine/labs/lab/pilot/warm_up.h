#pragma once

// Predicts the lab time from the start of the nodes to the first step. A session on loopback starts that much in the
// past and fast-forwards, so that external programs such as promtool then find its samples at about their own time.

#include "lab/session.h"

#include <optional>

namespace halab::lab {

/// Returns the duration of the warm-up in a hidden simulation. The real one can differ by the phase of a scrape and an
/// evaluation. Returns std::nullopt if the warm-up cannot be skipped, may depend on an external program, or is
/// negligible.
std::optional<Duration> estimateSkippableWarmUp(const SessionOptions& options, const Exercise& exercise);

} // namespace halab::lab
