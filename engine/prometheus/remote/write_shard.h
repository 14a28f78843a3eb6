#pragma once

// One shard of a remote write queue. It buffers samples until a batch is full or the send deadline expires. Only one
// request is in flight at a time, so that the samples of a series stay in order.

#include "prometheus/remote/shard_count.h"
#include "prometheus/remote/write_delivery.h"
#include "prometheus/remote/write_metrics.h"

#include <deque>
#include <functional>
#include <memory>
#include <vector>

namespace halab::prometheus {

/// The callbacks through which shards notify their queue.
struct ShardNews {
    std::function<void(const WriteDelivery::Answer&)> answered;
    std::function<void()> changed; ///< a batch has ended, so the shard may have space or be empty
};

class WriteShard {
public:
    /// All arguments must outlive the shard.
    WriteShard(const WriteRoute& route, WriteMetrics& metrics, ShardCount& rates, const ShardNews& news);

    bool hasRoom() const { return m_waiting.size() < m_room; }
    /// Buffers a sample. `cause` is the trace event that produced it.
    void add(OutgoingSample sample, EventId cause);
    /// From now on, sends the buffered samples without waiting for a full batch.
    void hurry();
    bool isEmpty() const { return m_waiting.empty() && !m_isBusy; }
    std::size_t size() const { return m_waiting.size() + m_batch.size(); }

private:
    void waitForMore();
    void begin();
    std::string message(int attempt);
    void dropOld();
    void answered(const WriteDelivery::Answer& reply);
    void tell(const WriteDelivery::Answer& answer, const OutgoingCount& count) const;
    void endBatch();

    const WriteRoute& m_route;
    WriteMetrics& m_metrics;
    ShardCount& m_rates;
    const ShardNews& m_news;
    std::size_t m_sendMax, m_room;
    std::deque<OutgoingSample> m_waiting;
    std::vector<OutgoingSample> m_batch;
    std::string m_message; ///< the encoded batch, cached for retries
    std::unique_ptr<WriteDelivery> m_delivery;
    EventId m_cause = 0, m_sent = 0;
    bool m_isHurried = false, m_isBusy = false;
    /// The time from which batch_send_deadline repeats: the shard's creation, and then the end of the last batch.
    Duration m_ticksSince;
    Duration m_batchBegan{};
    Timer m_deadline, m_next;
};

} // namespace halab::prometheus
