#pragma once

// Alertmanager's default timings. The server, the labs, the linter and the exports all take them from here.

#include "base/time.h"

namespace halab::alertmanager {

inline constexpr Duration defaultGroupWait = std::chrono::seconds{30};
inline constexpr Duration defaultGroupInterval = std::chrono::minutes{5};
inline constexpr Duration defaultRepeatInterval = std::chrono::hours{4};
/// The default value of --cluster.peer-timeout.
inline constexpr Duration defaultPeerTimeout = std::chrono::seconds{15};
/// The default value of Alertmanager's --data.retention flag.
inline constexpr Duration defaultRetention = std::chrono::hours{120};

} // namespace halab::alertmanager
