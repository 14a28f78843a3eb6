#pragma once

// Explains Prometheus' error messages to beginners.

#include <string_view>

namespace halab::prometheus {

/// Returns a plain-English explanation of an error from a scrape or from sending alerts. Returns an empty string if the
/// error is not recognized.
std::string_view explainRequestError(std::string_view error);

} // namespace halab::prometheus
