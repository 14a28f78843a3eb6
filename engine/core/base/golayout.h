#pragma once

// Go's time.Parse, for the layouts that the originals use.

#include "base/result.h"
#include "base/time.h"

#include <string_view>

namespace halab {

/// An instant of any year from 0 to 9999.
struct GoInstant {
    std::int64_t seconds = 0; ///< since 1970
    int nanoseconds = 0;
    int offsetSeconds = 0; ///< east of UTC
};

/// Reads `value` by `layout`, made of 2006 01 02 15 04 05 .000 .000000 .999999999 Z07:00 Z0700 and literal
/// characters. Decimals behind the seconds are always accepted. Without an offset: UTC.
/// Errors: `parsing time "…" as "…": cannot parse "…" as "…"`, `parsing time "…": month out of range`.
Result<GoInstant> parseGoInstant(std::string_view layout, std::string_view value);
/// The same; what does not fit into Time becomes the nearest that does.
Result<ZonedTime> parseGoTime(std::string_view layout, std::string_view value);

} // namespace halab
