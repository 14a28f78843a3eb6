#include "prometheus/storage/block_metrics.h"

#include <cmath>

namespace halab::prometheus {

namespace {

struct PlaceholderMetric {
    const char* type;
    const char* name;
    const char* help;
};

// The names, help texts and buckets are from /metrics of Prometheus 2.42.
constexpr PlaceholderMetric placeholderMetrics[] = {
    {"counter", "prometheus_remote_storage_histograms_in_total",
        "HistogramSamples in to remote storage, compare to histograms out for queue managers."},
    {"counter", "prometheus_remote_storage_string_interner_zero_reference_releases_total",
        "The number of times release has been called for strings that are not interned."},
    {"gauge", "prometheus_tsdb_blocks_loaded", "Number of currently loaded data blocks"},
    {"gauge", "prometheus_tsdb_compaction_populating_block",
        "Set to 1 when a block is currently being written to the disk."},
    {"counter", "prometheus_tsdb_compactions_failed_total",
        "Total number of compactions that failed for the partition."},
    {"counter", "prometheus_tsdb_compactions_skipped_total",
        "Total number of skipped compactions due to disabled auto compaction."},
    {"counter", "prometheus_tsdb_compactions_total",
        "Total number of compactions that were executed for the partition."},
    {"counter", "prometheus_tsdb_compactions_triggered_total",
        "Total number of triggered compactions for the partition."},
    {"gauge", "prometheus_tsdb_head_active_appenders", "Number of currently active appender transactions"},
    {"counter", "prometheus_tsdb_head_series_not_found_total",
        "Total number of requests for series that were not found."},
    {"counter", "prometheus_tsdb_head_truncations_failed_total", "Total number of head truncations that failed."},
    {"gauge", "prometheus_tsdb_isolation_high_watermark", "The highest TSDB append ID that has been given out."},
    {"gauge", "prometheus_tsdb_isolation_low_watermark", "The lowest TSDB append ID that is still referenced."},
    {"counter", "prometheus_tsdb_mmap_chunk_corruptions_total", "Total number of memory-mapped chunk corruptions."},
    {"counter", "prometheus_tsdb_reloads_failures_total",
        "Number of times the database failed to reloadBlocks block data from disk."},
    {"counter", "prometheus_tsdb_reloads_total", "Number of times the database reloaded block data from disk."},
    {"counter", "prometheus_tsdb_snapshot_replay_error_total", "Total number snapshot replays that failed."},
    {"gauge", "prometheus_tsdb_storage_blocks_bytes",
        "The number of bytes that are currently used for local storage by all blocks."},
    {"gauge", "prometheus_tsdb_symbol_table_size_bytes", "Size of symbol table in memory for loaded blocks"},
    {"counter", "prometheus_tsdb_vertical_compactions_total",
        "Total number of compactions done on overlapping blocks."},
};

/// Returns `count` bucket bounds from `start`, each `factor` times the previous one.
std::vector<double> exponentialBounds(double start, double factor, int count)
{
    std::vector<double> bounds(static_cast<std::size_t>(count), start);
    for (std::size_t i = 1; i < bounds.size(); ++i)
        bounds[i] = start * std::pow(factor, i);
    return bounds;
}

} // namespace

void declareBlockMetrics(exposition::Registry& metrics)
{
    for (const PlaceholderMetric& family : placeholderMetrics)
        (family.type == std::string_view("counter") ? metrics.counter(family.name, family.help)
                                                    : metrics.gauge(family.name, family.help))
            .set(0);
    metrics.counter("prometheus_tsdb_too_old_samples_total",
        "Total number of out of order samples ingestion failed attempts with out of support enabled, but sample "
        "outside "
        "of time window.",
        {"type"}, {"float"});
    metrics.histogram("prometheus_tsdb_compaction_chunk_range_seconds",
        "Final time range of chunks on their first compaction", exponentialBounds(100, 4, 10));
    metrics.histogram("prometheus_tsdb_compaction_chunk_samples", "Final number of samples on their first compaction",
        exponentialBounds(4, 1.5, 12));
    metrics.histogram("prometheus_tsdb_compaction_chunk_size_bytes", "Final size of chunks on their first compaction",
        exponentialBounds(32, 1.5, 12));
    metrics.histogram(
        "prometheus_tsdb_compaction_duration_seconds", "Duration of compaction runs", exponentialBounds(1, 2, 14));
}

} // namespace halab::prometheus
