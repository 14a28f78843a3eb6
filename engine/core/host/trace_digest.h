#pragma once

// The digest of a trace, by which a share link notices that its replay differs. Links store it, so a version of the
// digest never changes. It covers only the event fields that it lists, and a new field leaves it as it is. To cover
// more, add a version, and keep this one for the links that name it.

#include "host/trace.h"

#include <cstdint>

namespace halab {

inline constexpr int traceDigestVersion = 1;

/// Returns the digest of a trace whose earlier events have the digest `state`, and whose last event is `event`.
std::uint64_t digestEvent(const Event& event, std::uint64_t state);

} // namespace halab
