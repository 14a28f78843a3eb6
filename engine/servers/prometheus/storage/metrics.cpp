#include "prometheus/storage/block_metrics.h"
#include "prometheus/storage/storage.h"

namespace halab::prometheus {

namespace {

/// A family without labels that is asked when the page is made.
template <class Value>
void collectValue(exposition::Registry& metrics, const char* type, const char* name, const char* help, Value value)
{
    metrics.collect(type, name, help, {}, [value] {
        return std::vector<std::pair<exposition::LabelValues, double>>{{{}, static_cast<double>(value())}};
    });
}

} // namespace

// Names and texts: /metrics of Prometheus 2.42.
void Storage::declareMetrics(exposition::Registry& metrics)
{
    collectValue(metrics, "gauge", "prometheus_tsdb_clean_start",
        "-1: lockfile is disabled. 0: a lockfile from a previous execution was replaced. 1: lockfile creation was clean",
        [this] { return m_cleanStart; });
    collectValue(metrics, "gauge", "prometheus_tsdb_data_replay_duration_seconds", "Time taken to replay the data on disk.",
        [this] { return m_replaySeconds; });
    collectValue(metrics, "gauge", "prometheus_tsdb_retention_limit_bytes",
        "Max number of bytes to be retained in the tsdb blocks, configured 0 means disabled",
        [this] { return retention().sizeBytes; });
    collectValue(metrics, "counter", "prometheus_tsdb_time_retentions_total",
        "The number of times that blocks were deleted because the maximum time limit was exceeded.",
        [this] { return m_timeRetentions; });
    collectValue(metrics, "counter", "prometheus_tsdb_size_retentions_total",
        "The number of times that blocks were deleted because the maximum number of bytes was exceeded.",
        [this] { return m_sizeRetentions; });
    declareLogMetrics(metrics);
    declareHeadMetrics(metrics);
    declareBlockMetrics(metrics);
}

void Storage::declareLogMetrics(exposition::Registry& metrics)
{
    const auto ofLog = [&, this](const char* type, const char* name, const char* help, auto value) {
        collectValue(metrics, type, name, help, [this, value] { return m_log ? static_cast<double>(value(*m_log)) : 0.0; });
    };
    using Log = const tsdb::wal::WriteAheadLog&;
    collectValue(metrics, "counter", "prometheus_tsdb_wal_corruptions_total", "Total number of WAL corruptions.",
        [this] { return m_corruptions; });
    ofLog("gauge", "prometheus_tsdb_wal_segment_current", "Write log segment index that TSDB is currently writing to.",
        [](Log log) { return log.currentSegment(); });
    ofLog("counter", "prometheus_tsdb_wal_page_flushes_total", "Total number of page flushes.",
        [](Log log) { return log.writes().pageFlushes; });
    ofLog("counter", "prometheus_tsdb_wal_completed_pages_total", "Total number of completed pages.",
        [](Log log) { return log.writes().completedPages; });
    ofLog("counter", "prometheus_tsdb_wal_writes_failed_total", "Total number of write log writes that failed.",
        [](Log log) { return log.writes().failedWrites; });
    ofLog("counter", "prometheus_tsdb_wal_truncations_total", "Total number of write log truncations attempted.",
        [](Log log) { return log.figures().truncations; });
    ofLog("counter", "prometheus_tsdb_wal_truncations_failed_total",
        "Total number of write log truncations that failed.", [](Log log) { return log.figures().failedTruncations; });
    ofLog("counter", "prometheus_tsdb_checkpoint_creations_total", "Total number of checkpoint creations attempted.",
        [](Log log) { return log.figures().checkpoints; });
    ofLog("counter", "prometheus_tsdb_checkpoint_creations_failed_total",
        "Total number of checkpoint creations that failed.", [](Log log) { return log.figures().failedCheckpoints; });
    ofLog("counter", "prometheus_tsdb_checkpoint_deletions_total", "Total number of checkpoint deletions attempted.",
        [](Log log) { return log.figures().checkpoints - log.figures().failedCheckpoints; });
    ofLog("counter", "prometheus_tsdb_checkpoint_deletions_failed_total",
        "Total number of checkpoint deletions that failed.", [](Log log) { return log.figures().failedDeletions; });
}

void Storage::declareHeadMetrics(exposition::Registry& metrics)
{
    const auto ofHead = [&, this](const char* type, const char* name, const char* help, auto value) {
        collectValue(metrics, type, name, help, [this, value] { return value(m_head.stats()); });
    };
    // In milliseconds, or in whole or broken seconds; 0 while there is nothing.
    const auto bound = [&](const char* name, const char* help, std::int64_t tsdb::HeadStats::*time, auto toUnit) {
        ofHead("gauge", name, help, [time, toUnit](const tsdb::HeadStats& head) {
            return head.minTime > head.maxTime ? 0.0 : static_cast<double>(toUnit(head.*time));
        });
    };
    using Stats = const tsdb::HeadStats&;
    const auto same = [](std::int64_t t) { return t; };
    const auto toSeconds = [](std::int64_t t) { return static_cast<double>(t) / 1000; };
    const auto toWholeSeconds = [](std::int64_t t) { return t / 1000; };
    ofHead("gauge", "prometheus_tsdb_head_series", "Total number of series in the head block.",
        [](Stats head) { return head.series; });
    ofHead("counter", "prometheus_tsdb_head_series_created_total", "Total number of series created in the head",
        [](Stats head) { return head.seriesCreated; });
    ofHead("counter", "prometheus_tsdb_head_series_removed_total", "Total number of series removed in the head",
        [](Stats head) { return head.seriesRemoved; });
    ofHead("gauge", "prometheus_tsdb_head_chunks", "Total number of chunks in the head block.",
        [](Stats head) { return head.chunks; });
    ofHead("counter", "prometheus_tsdb_head_chunks_created_total", "Total number of chunks created in the head",
        [](Stats head) { return head.chunksCreated; });
    ofHead("counter", "prometheus_tsdb_head_chunks_removed_total", "Total number of chunks removed in the head",
        [](Stats head) { return head.chunksRemoved; });
    metrics.collect("counter", "prometheus_tsdb_head_samples_appended_total", "Total number of appended samples.",
        {"type"}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{
                {{"float"}, static_cast<double>(m_head.stats().samplesAppended)}, {{"histogram"}, 0}};
        });
    // Every sample goes by the remote storage, also where there is none.
    ofHead("counter", "prometheus_remote_storage_samples_in_total",
        "Samples in to remote storage, compare to samples out for queue managers.",
        [](Stats head) { return head.samplesAppended; });
    bound("prometheus_remote_storage_highest_timestamp_in_seconds",
        "Highest timestamp that has come into the remote storage via the Appender interface, in seconds since epoch.",
        &tsdb::HeadStats::maxTime, toWholeSeconds);
    bound("prometheus_tsdb_head_min_time",
        "Minimum time bound of the head block. The unit is decided by the library consumer.", &tsdb::HeadStats::minTime,
        same);
    bound("prometheus_tsdb_head_min_time_seconds", "Minimum time bound of the head block.", &tsdb::HeadStats::minTime,
        toSeconds);
    bound("prometheus_tsdb_head_max_time",
        "Maximum timestamp of the head block. The unit is decided by the library consumer.", &tsdb::HeadStats::maxTime,
        same);
    bound("prometheus_tsdb_head_max_time_seconds", "Maximum timestamp of the head block.", &tsdb::HeadStats::maxTime,
        toSeconds);
    bound("prometheus_tsdb_lowest_timestamp",
        "Lowest timestamp value stored in the database. The unit is decided by the library consumer.",
        &tsdb::HeadStats::minTime, same);
    bound("prometheus_tsdb_lowest_timestamp_seconds", "Lowest timestamp value stored in the database.",
        &tsdb::HeadStats::minTime, toWholeSeconds);
    collectValue(metrics, "counter", "prometheus_tsdb_head_truncations_total",
        "Total number of head truncations attempted.", [this] { return m_headTruncations; });
    collectValue(metrics, "gauge", "prometheus_tsdb_exemplar_max_exemplars",
        "Total number of exemplars the exemplar storage can store, resizeable.",
        [this] { return m_head.exemplars().max(); });
    collectValue(metrics, "gauge", "prometheus_tsdb_exemplar_exemplars_in_storage",
        "Number of exemplars currently in circular storage.", [this] { return m_head.exemplars().size(); });
    collectValue(metrics, "gauge", "prometheus_tsdb_exemplar_series_with_exemplars_in_storage",
        "Number of series with exemplars currently in circular storage.",
        [this] { return m_head.exemplars().series(); });
    collectValue(metrics, "gauge", "prometheus_tsdb_exemplar_last_exemplars_timestamp_seconds",
        "The timestamp of the oldest exemplar stored in circular storage. Useful to check for what timerange the "
        "current exemplar buffer limit allows. This usually means the last timestampfor all exemplars for a typical "
        "setup. This is not true though if one of the series timestamp is in future compared to rest series.",
        [this] { return static_cast<double>(m_head.exemplars().oldest()) / 1000; });
}

} // namespace halab::prometheus
