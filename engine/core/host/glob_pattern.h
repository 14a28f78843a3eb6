#pragma once

// Validates patterns for glob() (host/disk.h). Go's path/filepath rejects malformed patterns, and Prometheus and
// Alertmanager then fail to start.

#include "base/result.h"

#include <string_view>

namespace halab {

/// Returns the error `syntax error in pattern` for an unterminated or empty character class, an incomplete range, or a
/// trailing backslash.
Status checkGlobPattern(std::string_view pattern);

} // namespace halab
