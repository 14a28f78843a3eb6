#pragma once

// Keeps the URL of `halab pair --heartbeat` out of the files that the owner commits.

#include "pairing/platform.h"

#include <string>

namespace halab::pairing {

inline constexpr char heartbeatUrlFileName[] = "heartbeat-url";

/// The key and the value with which a webhook reaches the heartbeat's URL.
struct HeartbeatAddress {
    std::string key, value;
};

/// Returns the URL of the options if it holds no secret. Otherwise moves it into a file that the Alertmanagers read,
/// and starts the rollout with the steps for that file.
Result<HeartbeatAddress> provideHeartbeatUrl(PairPlatform& platform, const std::string& reason);

} // namespace halab::pairing
