// Keeps the time that the last Alertmanager waits for its peers below each group_interval. Otherwise it flushes a group
// that the first has already sent anew, and repeats a notification although nothing has failed.

#include "export/configuration/pair_needs.h"

#include <algorithm>

namespace halab::exports {

namespace {

std::int64_t countWaitingPeers(std::size_t clusterSize)
{
    return std::max<std::int64_t>(static_cast<std::int64_t>(clusterSize) - 1, 0);
}

} // namespace

std::optional<Duration> lengthenGroupInterval(Duration groupInterval, std::size_t clusterSize, Duration peerTimeout)
{
    const Duration wait = countWaitingPeers(clusterSize) * peerTimeout;
    return groupInterval > wait ? std::nullopt : std::optional(2 * wait);
}

} // namespace halab::exports
