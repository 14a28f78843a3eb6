#include "explain/notification_count.h"

#include "tracking/notification_kind.h"

#include <algorithm>
#include <cassert>

namespace halab::explain {

NotificationCount countNotifications(std::span<const Duration> arrivals, Duration from, Duration to)
{
    NotificationCount out;
    for (std::size_t i = 0; i < arrivals.size(); ++i)
        if (arrivals[i] >= from && arrivals[i] <= to && out.count++ == 0)
            out.firstIndex = i;
    return out;
}

NotificationCount countCopiesOfLast(std::span<const Duration> arrivals, Duration repeatInterval)
{
    assert(!arrivals.empty());
    const auto isRepeatedByLast = [&](Duration at) {
        return tracking::classify({.repeatsPrevious = true,
                   .sincePrevious = arrivals.back() - at,
                   .repeatInterval = repeatInterval}) == tracking::NotificationKind::Duplicate;
    };
    const auto first = std::find_if(arrivals.begin(), arrivals.end() - 1, isRepeatedByLast);
    const auto firstIndex = static_cast<std::size_t>(first - arrivals.begin());
    return {.count = static_cast<int>(arrivals.end() - first), .firstIndex = firstIndex};
}

} // namespace halab::explain
