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
    std::string folder;
    std::function<tsdb::wal::LogPlace()> end; ///< returns the current end of the WAL
    MetadataSender::Known metadata; ///< provides the metadata of the scraped metrics
    AveragedRate samplesIn; ///< the rate of appended samples; ticked every shardUpdateInterval
    double newestIn = 0; ///< of the newest appended sample, in Unix seconds
    std::int64_t startedAt = 0; ///< The server's start time in Unix milliseconds. Older samples are not sent.
};

class WriteQueue {
public:
    /// Starts reading at the current end of the WAL. `source` and `services` must outlive the queue.
    WriteQueue(Services& services, WriteSource& source, RemoteWriteConfig config, model::Labels externalLabels,
        std::string name, std::shared_ptr<WriteMetrics> metrics);
    ~WriteQueue();

    const RemoteWriteConfig& config() const { return m_config; }
    /// Schedules reading of the WAL. Called when it has new records.
    void wake();
    /// Reshards if needed and evicts dead series. Called every shardUpdateInterval, after the source's rate has been
    /// updated.
    void tick();
    /// Returns the timestamp of the newest sent sample in Unix milliseconds, rounded down to a second, or 0 if there is
    /// none.
    std::int64_t sentBefore() const { return static_cast<std::int64_t>(m_metrics.highestSent()) * 1000; }
    /// Sends everything up to the current end of the WAL, then calls `done`, which must not destroy the queue. Samples
    /// that are still unsent after `timeout` are lost.
    void stop(Duration limit, std::function<void()> done);
    bool isOver() const { return m_isOver; }

private:
    struct Series {
        model::Labels labels; ///< after external labels and relabelling are applied
        bool isDropped = false;
    };

    void learn(tsdb::SeriesRef ref, const model::Labels& labels);
    void learnAll();
    void forgetDead();
    void read();
    bool takeRecords();
    /// Adds a sample to its shard, or drops it if its series is unknown or dropped. Returns false if the shard is full.
    bool take(tsdb::SeriesRef ref, OutgoingSample sample);
    void shardChanged();
    void hurryShards();
    void startShards(long long count);
    void reshard(long long count);
    void answered(const WriteDelivery::Answer& answer);
    void finish();
    bool isThrough() const;
    std::size_t waiting() const;
    /// Returns the WAL position up to which the queue reads.
    tsdb::wal::LogPlace end() const { return m_until ? *m_until : m_source.end(); }

    Services& m_services;
    WriteSource& m_source;
    const RemoteWriteConfig m_config;
    const model::Labels m_externalLabels;
    const std::unique_ptr<outbound::Client> m_client;
    WriteRoute m_route;
    /// May be shared with a queue of the same name that is still flushing.
    const std::shared_ptr<WriteMetrics> m_sharedMetrics;
    WriteMetrics& m_metrics;
    ShardCount m_rates;
    ShardNews m_news;

    tsdb::wal::LogTail m_tail;
    tsdb::wal::RecordDecoder m_decoder;
    std::size_t m_nextSample = 0, m_nextExemplar = 0; ///< indexes into the last decoded record
    std::unordered_map<tsdb::SeriesRef, Series> m_series;
    std::vector<std::unique_ptr<WriteShard>> m_shards;
    long long m_wantedShards = 0; ///< the new shard count while the old shards are flushed; otherwise 0
    bool m_isStalled = false; ///< reading is paused because a shard is full
    bool m_isStuck = false; ///< the last attempt failed
    bool m_isOver = false;
    std::optional<tsdb::wal::LogPlace> m_until; ///< the end of the WAL when stop() was called
    Duration m_lastAnswer;
    std::function<void()> m_stopped;
    MetadataSender m_metadata;
    Timer m_wake, m_limit;
};

} // namespace halab::prometheus
