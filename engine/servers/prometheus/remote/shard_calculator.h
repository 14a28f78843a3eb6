#pragma once

// Calculates how many shards a remote write queue needs, from the incoming and outgoing sample rates and the time spent
// per sample.
// Source: Prometheus 2.42 storage/remote/queue_manager.go and ewma.go; 3.5 is the same.

#include "base/time.h"

#include <cstdint>
#include <optional>

namespace halab::prometheus {

/// How often the number of shards is recalculated.
inline constexpr Duration shardUpdateInterval = std::chrono::seconds{10};

/// A per-second rate, as an exponentially weighted moving average. Call tick() once per shardUpdateInterval.
class EwmaRate {
public:
    void add(double events) { m_eventsSinceTick += events; }
    void tick();
    double value() const { return m_rate; }

private:
    double m_eventsSinceTick = 0, m_rate = 0;
    bool m_isInitialized = false;
};

class ShardCalculator {
public:
    /// Records a batch that was accepted or permanently rejected, and the total time that sending it took.
    void recordSent(std::int64_t samples, Duration duration)
    {
        m_sentRate.add(static_cast<double>(samples));
        m_sendTimeRate.add(seconds(duration));
    }
    void recordDropped() { m_droppedRate.add(1); }

    struct DesiredShards {
        /// The estimated number of remote-write shards needed, before rounding. std::nullopt until samples have been
        /// sent.
        std::optional<double> exact;
        long long shards = 1;
    };
    /// Returns the number of shards to use. Call it once per shardUpdateInterval. `incomingRate` is in samples per
    /// second. `delaySeconds` is how far the newest sent sample lags behind the newest appended one.
    DesiredShards calculate(
        double incomingRate, double delaySeconds, long long currentShards, long long minShards, long long maxShards);

private:
    EwmaRate m_sentRate, m_droppedRate, m_sendTimeRate;
};

} // namespace halab::prometheus
