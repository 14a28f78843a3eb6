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

    /// Applies a configuration. The storage must be open. Unchanged queues keep running. Changed and removed queues are
    /// flushed and stopped. A change of the external labels changes every queue. New queues send only the samples
    /// appended from now on.
    void apply(const Config& config);
    /// Returns the progress of the slowest queue: the timestamp of its newest sent sample, in Unix milliseconds.
    /// Returns 0 if there are no queues, or if any queue has not sent a sample yet.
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
    /// The metrics of each remote write queue, keyed by the queue's name and URL.
    std::map<std::pair<std::string, std::string>, std::weak_ptr<WriteMetrics>> m_metrics;
    std::vector<std::unique_ptr<WriteQueue>> m_queues;
    /// Remote write queues that have been stopped but are still sending their remaining samples.
    std::vector<std::unique_ptr<WriteQueue>> m_retired;
    std::function<void()> m_onStopped;
    Ticker m_ticker;
    Timer m_cleanupTimer;
};

/// Returns the queue's configured name. For an unnamed queue, returns the first six hex digits of the MD5 hash of the
/// printed `config`.
std::string writeQueueName(const RemoteWriteConfig& config, const Traits& traits);

} // namespace halab::prometheus
