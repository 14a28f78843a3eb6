#pragma once

// The intervals and releases that HA Lab recommends for real servers. A new design starts with them, an export writes
// them in place of a lab's, and the drill proposes them as repairs.

#include "base/time.h"

#include <cstddef>

namespace halab::deploy::recommended {

/// The minor releases, numbered as in base/release_flag.h. A node must be able to emulate each.
inline constexpr int prometheusRelease = 313, alertmanagerRelease = 34;

/// Replicas scrape at different moments, so one can notice a problem a whole evaluation later than the other. With
/// these values, that delay and the peer wait stay within the minute that the drill allows.
inline constexpr Duration scrapeInterval = std::chrono::seconds{30}, evaluationInterval = std::chrono::seconds{30};
inline constexpr Duration scrapeTimeout = std::chrono::seconds{10};

inline constexpr Duration groupWait = std::chrono::seconds{30}, groupInterval = std::chrono::minutes{5},
                          repeatInterval = std::chrono::hours{4};

inline constexpr Duration heartbeatRepeatInterval = std::chrono::minutes{5};

/// Returns the group_interval of a heartbeat's route, which must be longer than the peer wait of the last Alertmanager.
constexpr Duration heartbeatGroupInterval(std::size_t alertmanagerCount)
{
    return std::chrono::minutes{alertmanagerCount > 4 ? 5 : 1};
}

} // namespace halab::deploy::recommended
