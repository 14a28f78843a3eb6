#pragma once

// Accepts values as people write them, where the upstream parsers are stricter.

#include "base/durations.h"

#include <string>
#include <string_view>

namespace halab {

/// Parses a duration in the notation of Go ("1.5h") or of Prometheus ("2d"), with an optional minus sign.
Result<Duration> parseAnyDuration(std::string_view text);

/// Returns "3.5" for "3.5.3" or "v3.5". Returns any text that is not a version unchanged.
std::string withoutPatchLevel(std::string_view release);

} // namespace halab
