#include "model/heartbeat.h"

#include "base/ascii.h"

#include <algorithm>
#include <array>
#include <string>

namespace halab::model {

namespace {

constexpr auto heartbeatNames =
    std::to_array<std::string_view>({"watchdog", "deadmansswitch", "deadmanswitch", "deadman", "heartbeat"});

std::string normalizeAlertName(std::string_view text)
{
    std::string out = lowerAscii(std::string(text));
    std::erase_if(out, [](char c) { return c == '_' || c == '-'; });
    return out;
}

} // namespace

bool isHeartbeatName(std::string_view alertName)
{
    return std::ranges::find(heartbeatNames, normalizeAlertName(alertName)) != heartbeatNames.end();
}

bool mentionsHeartbeat(std::string_view text)
{
    return std::ranges::any_of(heartbeatNames, [normalized = normalizeAlertName(text)](std::string_view name) {
        return normalized.find(name) != std::string::npos;
    });
}

} // namespace halab::model
