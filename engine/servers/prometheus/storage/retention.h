#pragma once

// What retention drops, and when: as if there were blocks.
//
// The original keeps the newest one and a half block ranges in the head and the rest in blocks, each aligned to the
// range (2 h); a block goes when it ends more than the retention before the newest block ends. So nothing younger
// than an hour or three is ever dropped, whatever the retention, and what goes, goes by whole ranges.

#include "base/time.h"

#include <cstdint>
#include <limits>

namespace halab::prometheus {

inline constexpr std::int64_t nothingToDrop = std::numeric_limits<std::int64_t>::min();

/// Where the newest block would end, given the span of all samples (milliseconds); nothingToDrop if there were none.
std::int64_t newestBlockEnd(std::int64_t minTime, std::int64_t maxTime, Duration blockRange);

/// The end of the block that holds `t`.
std::int64_t blockEndOf(std::int64_t t, Duration blockRange);

/// Samples before this go; nothingToDrop for none. `retention` 0: none.
std::int64_t timeRetentionLimit(std::int64_t blockEnd, Duration blockRange, Duration retention);

} // namespace halab::prometheus
