#include "prometheus/remote/shard_calculator.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::prometheus {

namespace {

constexpr double ewmaWeight = 0.2;
/// A relative change of the shard count up to this size is not worth resharding.
constexpr double reshardTolerance = 0.3;
/// The fraction of its backlog of unsent samples that a remote write queue aims to send per second. Used to calculate
/// the number of shards.
constexpr double backlogCatchUpFraction = 0.05;
/// A remote write queue does not reduce its number of shards while it lags by more than this many seconds.
constexpr double scaleDownDelaySecondsMax = 10;

} // namespace

void EwmaRate::tick()
{
    const double instantRate = std::exchange(m_eventsSinceTick, 0.0) / seconds(shardUpdateInterval);
    if (m_isInitialized)
        m_rate += ewmaWeight * (instantRate - m_rate);
    else if (instantRate > 0) {
        m_isInitialized = true;
        m_rate = instantRate;
    }
}

ShardCalculator::DesiredShards ShardCalculator::calculate(
    double incomingRate, double delaySeconds, long long currentShards, long long minShards, long long maxShards)
{
    for (EwmaRate* rate : {&m_sentRate, &m_droppedRate, &m_sendTimeRate})
        rate->tick();
    const double sentRate = m_sentRate.value();
    if (sentRate <= 0)
        return {std::nullopt, currentShards};
    const double retainedRate = incomingRate * sentRate / (m_droppedRate.value() + sentRate);
    const double exact =
        m_sendTimeRate.value() / sentRate * (retainedRate + backlogCatchUpFraction * delaySeconds * retainedRate);
    const double desired = std::ceil(exact), current = static_cast<double>(currentShards);
    if (desired >= current * (1 - reshardTolerance) && desired <= current * (1 + reshardTolerance))
        return {exact, currentShards};
    if (desired < current && delaySeconds > scaleDownDelaySecondsMax)
        return {exact, currentShards};
    return {exact,
        static_cast<long long>(
            std::clamp(desired, static_cast<double>(minShards), static_cast<double>(std::max(minShards, maxShards))))};
}

} // namespace halab::prometheus
