#include "prometheus/remote/shard_count.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::prometheus {

namespace {

constexpr double newestWeight = 0.2;
/// A relative change of the shard count up to this size is not worth resharding.
constexpr double tolerance = 0.3;
/// The fraction of the backlog to send per second.
constexpr double catchUp = 0.05;
/// A queue that lags further behind than this does not reduce its shards.
constexpr double delayMax = 10;

} // namespace

void AveragedRate::tick()
{
    const double now = std::exchange(m_new, 0.0) / seconds(shardUpdateInterval);
    if (m_isKnown)
        m_rate += newestWeight * (now - m_rate);
    else if (now > 0) {
        m_isKnown = true;
        m_rate = now;
    }
}

ShardCount::Wanted ShardCount::reckon(double in, double delay, long long now, long long least, long long most)
{
    for (AveragedRate* rate : {&m_out, &m_dropped, &m_seconds})
        rate->tick();
    const double out = m_out.value();
    if (out <= 0)
        return {std::nullopt, now};
    const double kept = in * out / (m_dropped.value() + out);
    const double exact = m_seconds.value() / out * (kept + catchUp * delay * kept);
    const double wanted = std::ceil(exact), current = static_cast<double>(now);
    if (wanted >= current * (1 - tolerance) && wanted <= current * (1 + tolerance))
        return {exact, now};
    if (wanted < current && delay > delayMax)
        return {exact, now};
    return {exact,
        static_cast<long long>(
            std::clamp(wanted, static_cast<double>(least), static_cast<double>(std::max(least, most))))};
}

} // namespace halab::prometheus
