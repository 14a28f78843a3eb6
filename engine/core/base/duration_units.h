#pragma once

// Parses durations with the error messages of newer Prometheus and Alertmanager releases.

#include "base/durations.h"

namespace halab {

/// Parses like parseDuration(), but reports an unknown unit as prometheus/common does since 2024: `unknown unit "x" in
/// duration "5x"`.
Result<Duration> parseDurationWithUnitErrors(std::string_view text);

} // namespace halab
