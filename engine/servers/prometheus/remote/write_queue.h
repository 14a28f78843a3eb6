#pragma once

// The queue of one remote_write endpoint. It tails the write-ahead log (WAL) and distributes the samples to its shards.
// It stops reading while a shard is full, so that the backlog stays in the WAL and not in memory. Source: Prometheus
// 2.42 storage/remote/queue_manager.go, tsdb/wlog/watcher.go.

#include "prometheus/remote/metadata_sender.h"
#include "prometheus/remote/write_shard.h"
#include "tsdb/wal/log_tail.h"
#include "tsdb/wal/records.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace halab::prometheus {

/// The input that all remote write queues share.
struct WriteSource {
    std::string walDirectory;
    std::function<tsdb::wal::WalPosition()> walEnd; ///< returns the current end of the WAL
    MetadataSender::MetadataProvider metadata; ///< provides the metadata of the scraped metrics
    EwmaRate samplesIn; ///< the rate of appended samples; ticked every shardUpdateInterval
    double highestTimestamp = 0; ///< The timestamp of the newest appended sample, in Unix seconds.
    std::int64_t startedAt = 0; ///< The server's start time in Unix milliseconds. Older samples are not sent.
};

class WriteQueue {
public:
    /// Starts reading at the current end of the WAL. `source` and `services` must outlive the queue.
    WriteQueue(Services& services, WriteSource& source, RemoteWriteConfig config, model::Labels externalLabels,
        std::string name, std::shared_ptr<WriteMetrics> metrics);
    ~WriteQueue();

    const RemoteWriteConfig& config() const { return m_config; }
    /// Schedules reading of the WAL, unless reading is paused by a full shard. Called when the WAL has new records.
    void scheduleRead();
    /// Evicts dead series from the remote write queue, and adjusts the number of shards if needed. Called every
    /// shardUpdateInterval, after the rate of incoming samples has been updated.
    void tick();
    /// Returns the timestamp of the newest sent sample in Unix milliseconds, rounded down to a second, or 0 if there is
    /// none.
    std::int64_t highestSentTimestamp() const { return static_cast<std::int64_t>(m_metrics.highestSent()) * 1000; }
    /// Sends everything up to the current end of the WAL, then calls `done`, which must not destroy the queue. Samples
    /// that are still unsent after `timeout` are lost.
    void stop(Duration timeout, std::function<void()> done);
    bool isFinished() const { return m_isFinished; }

private:
    struct Series {
        /// The labels with which the series is sent, after external labels and relabelling are applied.
        model::Labels labels;
        bool isDropped = false;
    };

    void cacheSeries(tsdb::SeriesRef ref, const model::Labels& labels);
    void cacheHeadSeries();
    void evictDeadSeries();
    void readWal();
    bool enqueueCurrentRecord();
    /// Adds a sample to its shard. Discards the sample if its series is unknown or was dropped by relabelling. Returns
    /// false only if the shard is full.
    bool enqueueSample(tsdb::SeriesRef ref, OutgoingSample sample);
    void onShardProgress();
    void flushShards();
    void startShards(long long count);
    void reshard(long long count);
    void onAttemptFinished(const WriteDelivery::AttemptResult& result);
    void finishStopping();
    bool isDrained() const;
    std::size_t pendingSampleCount() const;
    /// Returns the WAL position up to which the queue reads.
    tsdb::wal::WalPosition end() const { return m_stopPosition ? *m_stopPosition : m_source.walEnd(); }

    Services& m_services;
    WriteSource& m_source;
    const RemoteWriteConfig m_config;
    const model::Labels m_externalLabels;
    const std::unique_ptr<outbound::Client> m_client;
    WriteRoute m_route;
    /// The queue's metrics. They may be shared with an older queue of the same name that is still flushing.
    const std::shared_ptr<WriteMetrics> m_sharedMetrics;
    WriteMetrics& m_metrics;
    ShardCalculator m_shardCalculator;
    WriteShardCallbacks m_shardCallbacks;

    tsdb::wal::LogTail m_tail;
    tsdb::wal::RecordDecoder m_decoder;
    /// Indexes of the next sample and the next exemplar to process in the last decoded WAL record.
    std::size_t m_nextSample = 0, m_nextExemplar = 0;
    std::unordered_map<tsdb::SeriesRef, Series> m_series;
    std::vector<std::unique_ptr<WriteShard>> m_shards;
    long long m_pendingShardCount = 0; ///< the new shard count while the old shards are flushed; otherwise 0
    bool m_isStalled = false; ///< True while reading the WAL is paused because a remote write shard is full.
    bool m_isRetrying = false; ///< True if the last attempt to send a batch failed and will be retried.
    bool m_isFinished = false;
    std::optional<tsdb::wal::WalPosition> m_stopPosition; ///< the end of the WAL when stop() was called
    Duration m_lastBatchFinishedAt;
    std::function<void()> m_onStopped;
    MetadataSender m_metadataSender;
    Timer m_readTimer, m_flushDeadlineTimer;
};

} // namespace halab::prometheus
