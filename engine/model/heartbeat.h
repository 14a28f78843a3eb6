#pragma once

// Recognizes the conventional names of heartbeat alerts, which always fire so that their absence signals a failure.

#include "base/ascii.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace halab::model {

namespace heartbeat_detail {

inline constexpr auto heartbeatNames =
    std::to_array<std::string_view>({"watchdog", "deadmansswitch", "deadmanswitch", "deadman", "heartbeat"});

inline std::string normalizeAlertName(std::string_view text)
{
    std::string out = lowerAscii(std::string(text));
    std::erase_if(out, [](char c) { return c == '_' || c == '-'; });
    return out;
}

} // namespace heartbeat_detail

/// Returns true for names such as "Watchdog" or "dead_mans_switch", but not for "HeartbeatMissing", which reports a
/// fault.
inline bool isHeartbeatName(std::string_view alertName)
{
    using namespace heartbeat_detail;
    return std::ranges::find(heartbeatNames, normalizeAlertName(alertName)) != heartbeatNames.end();
}

/// Returns true if `text`, such as a longer name or a matcher, contains a heartbeat name. Use it only together with
/// other evidence.
inline bool mentionsHeartbeat(std::string_view text)
{
    using namespace heartbeat_detail;
    return std::ranges::any_of(heartbeatNames, [normalized = normalizeAlertName(text)](std::string_view name) {
        return normalized.find(name) != std::string::npos;
    });
}

} // namespace halab::model
