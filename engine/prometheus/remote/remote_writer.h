#pragma once

// Implements remote_write, which forwards appended samples to other servers. Each configured endpoint has its own
// queue.
// Source: Prometheus 2.42 storage/remote/write.go.

#include "prometheus/config/config.h"
#include "prometheus/remote/write_queue.h"
#include "prometheus/storage/storage.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace halab::prometheus {

class RemoteWriter {
public:
    /// Subscribes to the storage's WAL writes. `metadata` provides the metadata of the scraped metrics.
    RemoteWriter(Services& services, Storage& storage, MetadataSender::MetadataProvider metadata);
    ~RemoteWriter();

    /// Applies a configuration. The storage must be open. Unchanged queues keep running, the other old ones are flushed
    /// and stopped, and new ones start with the samples appended from now on.
    void apply(const Config& config);
    /// Returns the time up to which every queue has sent samples, in Unix milliseconds. Returns 0 if there is no queue
    /// or one has not sent anything yet.
    std::int64_t lowestSentTimestamp() const;
    /// Flushes the queues for at most --storage.remote.flush-deadline, then calls `done`.
    void stop(std::function<void()> done);

private:
    void declarePlaceholderMetrics();
    void onWalWrite(const tsdb::CommitRecords& records);
    void updateShardCounts();
    /// Stops a queue and keeps it alive until it is flushed.
    void retire(std::unique_ptr<WriteQueue> queue);
    void removeFinishedQueues();
    std::unique_ptr<WriteQueue> createQueue(const RemoteWriteConfig& config);

    Services& m_services;
    Storage& m_storage;
    WriteSource m_source;
    exposition::Scalar& m_samplesInCounter;
    exposition::Scalar& m_highestTimestampGauge;
    model::Labels m_externalLabels;
    std::map<std::pair<std::string, std::string>, std::weak_ptr<WriteMetrics>> m_metrics; ///< by name and URL
    std::vector<std::unique_ptr<WriteQueue>> m_queues;
    std::vector<std::unique_ptr<WriteQueue>> m_retired; ///< stopped queues that are still flushing
    std::function<void()> m_onStopped;
    Ticker m_ticker;
    Timer m_cleanupTimer;
};

/// Returns the queue's configured name or, if it has none, the first six hex digits of the MD5 of its printed
/// configuration.
std::string writeQueueName(const RemoteWriteConfig& config, const Traits& traits);

} // namespace halab::prometheus
