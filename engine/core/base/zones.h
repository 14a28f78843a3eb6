#pragma once

// The time zone database behind base/timezone.h. Native builds use Qt's; the browser build uses files shipped with the
// page (host/browser/zones.cpp).

#include <cstdint>
#include <string>
#include <string_view>

namespace halab::zones {

/// Returns true if `zone` is a known IANA name or "Local".
bool isKnown(std::string_view zone);

/// Returns the zone's offset from UTC in seconds at `unixSeconds`, or 0 for an unknown zone.
int utcOffset(std::string_view zone, std::int64_t unixSeconds);

/// Returns the zone's abbreviation at `unixSeconds`, such as "CET", or an empty string for an unknown zone.
std::string abbreviation(std::string_view zone, std::int64_t unixSeconds);

} // namespace halab::zones
