#pragma once

// Lenient parsing for third-party configurations that use features which this program does not support.

#include "prometheus/config/config.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// The --enable-feature value that makes the configuration parser skip unsupported keys instead of rejecting them.
inline constexpr char skipUnsupportedFeature[] = "pass-over-unsupported";

/// Parses a configuration like readConfig(), but skips unsupported keys and keys that only other releases have. When
/// emulating 2.42, also skips discovery, remote write and credentials. `skippedKeys` receives entries such as
/// "prometheus.yml:12: consul_sd_configs".
Result<Config> readConfigSkippingUnsupported(
    std::string_view text, std::string_view file, std::vector<std::string>& skippedKeys, const Traits& traits);

} // namespace halab::prometheus
