#pragma once

// Human-readable number formatting for Prometheus and Alertmanager templates. Source: prometheus/common
// helpers/templates.

#include "gotemplate/value.h"

#include <string>

namespace halab::gotemplate {

/// Returns `value` as a double. Parses a string as Go does, and fails for any type other than a number or a string.
Result<double> toFloat(const Value& value);
/// Formats `v` seconds, for example as `1d 2h 3m 4s`, `1.005s` or `12ms`.
std::string humanizeDuration(double v);
/// Formats a value below one with four significant digits and an SI prefix from m to y: `12m`.
std::string formatWithSmallSiPrefix(double value, const std::string& unit);

} // namespace halab::gotemplate
