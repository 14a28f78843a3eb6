#pragma once

// One shard of a remote write queue. It buffers samples until a batch is full or the send deadline expires. Only one
// request is in flight at a time, so that the samples of a series stay in order.

#include "prometheus/remote/shard_calculator.h"
#include "prometheus/remote/write_delivery.h"
#include "prometheus/remote/write_metrics.h"

#include <deque>
#include <functional>
#include <memory>
#include <vector>

namespace halab::prometheus {

/// The callbacks through which shards notify their queue.
struct WriteShardCallbacks {
    std::function<void(const WriteDelivery::AttemptResult&)> onAttemptFinished;
    /// Called when a remote write shard has finished with a batch. The shard may now have free space or be empty.
    std::function<void()> onProgress;
};

class WriteShard {
public:
    /// Creates a remote write shard, which buffers samples and sends them in batches. All arguments must outlive the
    /// shard.
    WriteShard(const WriteRoute& route, WriteMetrics& metrics, ShardCalculator& calculator,
        const WriteShardCallbacks& callbacks);

    bool hasSpace() const { return m_buffer.size() < m_capacity; }
    /// Buffers a sample. `cause` is the trace event that produced it.
    void add(OutgoingSample sample, EventId cause);
    /// From now on, sends the buffered samples without waiting for a full batch.
    void flush();
    bool isEmpty() const { return m_buffer.empty() && !m_isSending; }
    std::size_t size() const { return m_buffer.size() + m_batch.size(); }

private:
    void startDeadlineTimer();
    void startBatch();
    std::string prepareMessage(int attempt);
    void dropExpiredSamples();
    void onAttemptFinished(const WriteDelivery::AttemptResult& attemptResult);
    void traceAttempt(const WriteDelivery::AttemptResult& result, const OutgoingCount& count) const;
    void endBatch();

    const WriteRoute& m_route;
    WriteMetrics& m_metrics;
    ShardCalculator& m_shardCalculator;
    const WriteShardCallbacks& m_callbacks;
    std::size_t m_batchSizeMax, m_capacity;
    std::deque<OutgoingSample> m_buffer;
    std::vector<OutgoingSample> m_batch;
    std::string m_message; ///< the encoded batch, cached for retries
    std::unique_ptr<WriteDelivery> m_delivery;
    EventId m_lastSampleCause = 0, m_lastSendEvent = 0;
    bool m_isFlushing = false, m_isSending = false;
    /// When the last batch ended, or when the shard was created if no batch has ended yet. The send deadlines are
    /// multiples of batch_send_deadline after this time.
    Duration m_deadlineOrigin;
    Duration m_batchStartedAt{};
    Timer m_deadlineTimer, m_nextBatchTimer;
};

} // namespace halab::prometheus
