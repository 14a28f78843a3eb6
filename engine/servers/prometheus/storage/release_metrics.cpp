// The storage metrics that depend on the emulated release.

#include "prometheus/storage/storage.h"

namespace halab::prometheus {

namespace {

using CollectedValues = std::vector<std::pair<exposition::LabelValues, double>>;
using Wal = tsdb::wal::WriteAheadLog;

struct WriteLogMetric {
    const char* type;
    /// The metric name without its prefix, which is prometheus_tsdb_wal_ or prometheus_tsdb_out_of_order_wbl_.
    const char* name;
    const char* help;
    int sinceVersion;
    double (*value)(const Wal&);
};

constexpr WriteLogMetric writeLogSizeMetrics[] = {
    {"gauge", "storage_size_bytes", "Size of the write log directory.", 253,
        [](const Wal& log) { return static_cast<double>(log.bytes()); }},
    {"counter", "record_part_writes_total", "Total number of record parts written before flushing.", 305,
        [](const Wal& log) { return static_cast<double>(log.writes().parts); }},
    {"counter", "record_parts_bytes_written_total",
        "Total number of record part bytes written before flushing, including CRC and compression headers.", 305,
        [](const Wal& log) { return static_cast<double>(log.writes().partBytes); }},
};

/// The metrics of the write log for out-of-order samples. The main WAL has equivalent metrics in every Prometheus
/// release.
constexpr WriteLogMetric outOfOrderLogMetrics[] = {
    {"counter", "completed_pages_total", "Total number of completed pages.", 0,
        [](const Wal& log) { return static_cast<double>(log.writes().completedPages); }},
    {"counter", "page_flushes_total", "Total number of page flushes.", 0,
        [](const Wal& log) { return static_cast<double>(log.writes().pageFlushes); }},
    {"gauge", "segment_current", "Write log segment index that TSDB is currently writing to.", 0,
        [](const Wal& log) { return static_cast<double>(log.currentSegment()); }},
    {"counter", "truncations_failed_total", "Total number of write log truncations that failed.", 0,
        [](const Wal& log) { return static_cast<double>(log.figures().failedTruncations); }},
    {"counter", "truncations_total", "Total number of write log truncations attempted.", 0,
        [](const Wal& log) { return static_cast<double>(log.figures().truncations); }},
    {"counter", "writes_failed_total", "Total number of write log writes that failed.", 0,
        [](const Wal& log) { return static_cast<double>(log.writes().failedWrites); }},
};

} // namespace

// The names and help texts are from /metrics of Prometheus 2.42, 2.53 and 3.5.
void Storage::declareReleaseMetrics(exposition::Registry& metrics, const Traits& traits)
{
    // Later releases use a native histogram here, which shows only the +Inf bucket.
    metrics.histogram("prometheus_tsdb_tombstone_cleanup_seconds",
        "The time taken to recompact blocks to remove tombstones.",
        traits.isAtLeast(v2_53) ? std::vector<double>{}
                                : std::vector<double>{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10});
    const auto declare = [&](const std::string& prefix, const WriteLogMetric& family,
                             std::unique_ptr<Wal> Storage::*log) {
        if (traits.isAtLeast(family.sinceVersion))
            metrics.collect(family.type, prefix + family.name, family.help, {}, [this, log, value = family.value] {
                const auto* const found = (this->*log).get();
                return found == nullptr ? CollectedValues{} : CollectedValues{{{}, value(*found)}};
            });
    };
    for (const auto& family : writeLogSizeMetrics) {
        declare("prometheus_tsdb_wal_", family, &Storage::m_log);
        declare("prometheus_tsdb_out_of_order_wbl_", family, &Storage::m_lateLog);
    }
    for (const auto& family : outOfOrderLogMetrics)
        declare("prometheus_tsdb_out_of_order_wbl_", family, &Storage::m_lateLog);

    // Newer releases count native histograms separately. That count is always 0 here.
    const bool hasTypes = traits.isAtLeast(v2_53), hasHistograms = traits.isAtLeast(v3_5);
    const std::vector<std::string> type = hasTypes ? std::vector<std::string>{"type"} : std::vector<std::string>{};
    metrics.collect("counter", "prometheus_tsdb_head_out_of_order_samples_appended_total",
        "Total number of appended out of order samples.", type, [this, hasTypes, hasHistograms] {
            const auto outOfOrder = static_cast<double>(m_head.stats().lateSamplesAppended);
            if (!hasTypes)
                return CollectedValues{{{}, outOfOrder}};
            return hasHistograms ? CollectedValues{{{"float"}, outOfOrder}, {{"histogram"}, 0}}
                                 : CollectedValues{{{"float"}, outOfOrder}};
        });
    if (!traits.isAtLeast(v2_53))
        return;
    metrics
        .gauge("prometheus_tsdb_head_chunks_storage_size_bytes", "Size of the chunks_head directory.") // we have none
        .set(0);
    metrics.counter("prometheus_tsdb_mmap_chunks_total", "Total number of chunks that were memory-mapped.");
    metrics.collect(
        "gauge", "prometheus_tsdb_retention_limit_seconds", "How long to retain samples in storage.", {}, [this] {
            return CollectedValues{{{}, seconds(retention().time)}};
        });
    if (!traits.isAtLeast(v3_5))
        return;
    metrics.collect("counter", "prometheus_tsdb_wal_record_bytes_saved_total",
        "Total number of bytes saved by the optional record compression. Use this metric to learn about the "
        "effectiveness compression.",
        {"compression"}, [this] {
            const bool isCompressing = m_log && m_options.walCompression;
            return isCompressing ? CollectedValues{{{"snappy"}, static_cast<double>(m_log->writes().savedBytes)}}
                                 : CollectedValues{};
        });
}

} // namespace halab::prometheus
