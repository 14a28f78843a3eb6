#include "prometheus/storage/retention.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

std::int64_t rangeMilliseconds(Duration range)
{
    return std::max<std::int64_t>(1, std::chrono::duration_cast<std::chrono::milliseconds>(range).count());
}

/// The multiple of `range` at or before `t`.
std::int64_t alignDown(std::int64_t t, std::int64_t range)
{
    const auto rest = t % range;
    return t - (rest < 0 ? rest + range : rest);
}

} // namespace

std::int64_t newestBlockEnd(std::int64_t minTime, std::int64_t maxTime, Duration blockRange)
{
    const auto range = rangeMilliseconds(blockRange);
    const auto kept = range / 2 * 3;
    if (minTime > maxTime || maxTime < nothingToDrop + 2 * kept || maxTime - kept <= minTime)
        return nothingToDrop;
    return blockEndOf(maxTime - kept - 1, blockRange);
}

std::int64_t blockEndOf(std::int64_t t, Duration blockRange)
{
    const auto range = rangeMilliseconds(blockRange);
    return alignDown(t, range) + range;
}

std::int64_t timeRetentionLimit(std::int64_t blockEnd, Duration blockRange, Duration retention)
{
    const auto range = rangeMilliseconds(blockRange);
    const auto span = std::chrono::duration_cast<std::chrono::milliseconds>(retention).count();
    if (span <= 0 || blockEnd == nothingToDrop || blockEnd < nothingToDrop + span + 2 * range)
        return nothingToDrop;
    return alignDown(blockEnd - span - 1, range);
}

} // namespace halab::prometheus
