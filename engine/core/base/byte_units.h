#pragma once

// Sizes as the originals' flags have them (alecthomas/units, powers of two).

#include "base/result.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace halab {

/// "512MB", "1GiB512MiB", "1.5KB", "0". Errors: `units: unknown unit x in 5x`, `units: invalid 5`.
Result<std::int64_t> parseByteUnits(std::string_view text);

/// "512MiB", "1GiB512MiB", "0B".
std::string formatByteUnits(std::int64_t bytes);

} // namespace halab
