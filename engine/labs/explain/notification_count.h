#pragma once

// Counts the notifications that have arrived in a period. The drill's verdicts and the guide's rounds both count here.

#include "base/time.h"

#include <cstddef>
#include <span>

namespace halab::explain {

struct NotificationCount {
    int count = 0;
    std::size_t firstIndex = 0; ///< The index of the first counted arrival. Only valid if `count` is not 0.
};

/// Counts the arrivals from `from` to `to`, both included.
NotificationCount countNotifications(std::span<const Duration> arrivals, Duration from, Duration to = Duration::max());

/// Counts the last of `arrivals` and the earlier ones that classify() makes it a duplicate of. All must be about the
/// same alert at the same receiver, and there must be at least one.
NotificationCount countCopiesOfLast(std::span<const Duration> arrivals, Duration repeatInterval);

} // namespace halab::explain
