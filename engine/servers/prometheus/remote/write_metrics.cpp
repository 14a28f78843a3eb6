#include "prometheus/remote/write_metrics.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::prometheus {

namespace {

std::string remoteStorageMetricName(std::string_view name) { return "prometheus_remote_storage_" + std::string(name); }

std::string_view dropReasonLabel(WriteDropReason reason)
{
    switch (reason) {
    case WriteDropReason::ByRelabelling:
        return "dropped_series";
    case WriteDropReason::TooOld:
        return "too_old";
    case WriteDropReason::UnknownSeries:
        break;
    }
    return "unintentionally_dropped_series";
}

constexpr std::string_view failedHelpSuffix = " which failed on send to remote storage, non-recoverable errors.";
constexpr std::string_view retriedHelpSuffix =
    " which failed on send to remote storage but were retried because the send error was recoverable.";
constexpr std::string_view skippedNotificationsMetric = "prometheus_wal_watcher_notifications_skipped_total";
constexpr std::string_view segmentHelp = "Current segment the WAL watcher is reading records from.";
constexpr std::string_view decodeFailuresHelp =
    "Number of records read by the WAL watcher that resulted in an error when decoding.";
constexpr std::string_view pendingHelpSuffix = " pending in the queues shards to be sent to the remote storage.";

} // namespace

WriteMetrics::WriteMetrics(exposition::Registry& registry, const Traits& traits, std::string name, std::string url)
    : m_registry(registry)
    , m_traits(traits)
    , m_labels{std::move(name), std::move(url)}
    , total(declarePair(true, "total", "Total number of ", " sent to remote storage."))
    , failed(declarePair(true, "failed_total", "Total number of ", failedHelpSuffix))
    , retried(declarePair(true, "retried_total", "Total number of ", retriedHelpSuffix))
    , pending(declarePair(false, "pending", "The number of ", pendingHelpSuffix))
    , metadataTotal(declareScalar(true, "metadata_total", "Total number of metadata entries sent to remote storage."))
    , metadataFailed(declareScalar(
          true, "metadata_failed_total", "Total number of metadata entries" + std::string(failedHelpSuffix)))
    , metadataRetried(declareScalar(
          true, "metadata_retried_total", "Total number of metadata entries" + std::string(retriedHelpSuffix)))
    , bytes(declareScalar(true, "bytes_total",
          "The total number of bytes of data (not metadata) sent by the queue after compression. Note that when "
          "exemplars "
          "over remote write is enabled the exemplars included in a remote write request count towards this metric."))
    , metadataBytes(declareScalar(
          true, "metadata_bytes_total", "The total number of bytes of metadata sent by the queue after compression."))
    , enqueueRetries(declareScalar(
          true, "enqueue_retries_total", "Total number of times enqueue has failed because a shards queue was full."))
    , shards(declareScalar(false, "shards", "The number of shards used for parallel sending to the remote storage."))
    , shardsDesired(declareScalar(false, "shards_desired",
          "The number of shards that the queues shard calculation wants to run based on the rate of samples in vs. "
          "samples out."))
    , shardsMax(declareScalar(false, "shards_max", "The maximum number of shards that the queue is allowed to run."))
    , shardsMin(declareScalar(false, "shards_min", "The minimum number of shards that the queue is allowed to run."))
    , shardCapacity(declareScalar(false, "shard_capacity",
          "The capacity of each shard of the queue used for parallel sending to the remote storage."))
    , samplesPerSendMax(declareScalar(false, "max_samples_per_send",
          "The maximum number of samples to be sent, in a single request, to the remote storage. Note that, when "
          "sending "
          "of exemplars over remote write is enabled, exemplars count towards this limt."))
    , batchDuration(declareBatchDuration())
{
    walWatcherMetric(false, "current_segment", segmentHelp);
    walWatcherMetric(true, "record_decode_failures_total", decodeFailuresHelp);
    declareNativeHistogramMetrics();
    if (traits.isAtLeast(v3_5))
        declareHighestSent();
    if (traits.isAtLeast(v3_7))
        m_highestQueued = &declareScalar(false, "queue_highest_timestamp_seconds",
            "Highest timestamp that was enqueued, in seconds since epoch. Initialized to 0 when no data has been "
            "received yet.");
    walWatcherMetric(true, "samples_sent_pre_tailing_total",
        "Number of sample records read by the WAL watcher and sent to remote write during replay of existing WAL.");
    if (traits.isAtLeast(v2_53))
        walWatcherMetric(true, "notifications_skipped_total",
            "The number of WAL write notifications that the Watcher has skipped due to already being in a WAL read "
            "routine.");
    if (!m_traits.alwaysHonorsRetryAfter) // in later releases these series appear with the first drop
        countDropped(WriteDropReason::ByRelabelling, {});
}

WriteMetrics::~WriteMetrics()
{
    for (const auto& [name, values] : m_registeredSeries)
        if (name != skippedNotificationsMetric) // Prometheus does not remove this one either
            m_registry.remove(name, values);
}

/// Returns a prometheus_wal_watcher_* metric of this queue. Do not keep the reference. If this queue replaces an older
/// queue of the same name, both share the series, and destroying the older queue removes the series.
exposition::Scalar& WriteMetrics::walWatcherMetric(bool isCounter, std::string_view name, std::string_view help)
{
    const std::pair series("prometheus_wal_watcher_" + std::string(name), exposition::LabelValues{m_labels.front()});
    if (!std::ranges::contains(m_registeredSeries, series))
        m_registeredSeries.push_back(series);
    return isCounter ? m_registry.counter(series.first, help, {"consumer"}, series.second)
                     : m_registry.gauge(series.first, help, {"consumer"}, series.second);
}

void WriteMetrics::countDecodeFailure()
{
    walWatcherMetric(true, "record_decode_failures_total", decodeFailuresHelp).add();
}

void WriteMetrics::countWalRecord(tsdb::wal::RecordType type, tsdb::wal::SegmentIndex segment)
{
    constexpr std::array<std::string_view, 8> names{"series", "samples", "tombstones", "exemplars", "mmapmarkers",
        "metadata", "histogram_samples", "float_histogram_samples"};
    walWatcherMetric(false, "current_segment", segmentHelp).set(static_cast<double>(segment));
    const auto number = static_cast<std::size_t>(type) - 1;
    const exposition::LabelValues values{
        m_labels.front(), std::string(number < names.size() ? names[number] : "unknown")};
    const char* const name = "prometheus_wal_watcher_records_read_total";
    m_registry.counter(name, "Number of records read by the WAL watcher from the WAL.", {"consumer", "type"}, values)
        .add();
    if (std::pair series(std::string(name), values); !std::ranges::contains(m_registeredSeries, series))
        m_registeredSeries.push_back(std::move(series));
}

void WriteMetrics::declareHighestSent()
{
    m_highestSent = &declareScalar(false, "queue_highest_sent_timestamp_seconds",
        std::string("Timestamp from a WAL sample, the highest timestamp successfully sent by this queue, in seconds "
                    "since epoch.") +
            (m_traits.reportsFullErrorBody ? " Initialized to 0 when no data has been sent yet." : ""));
}

void WriteMetrics::updateHighestQueued(std::int64_t milliseconds)
{
    const std::int64_t wholeSeconds = milliseconds / 1000;
    if (m_highestQueued != nullptr)
        m_highestQueued->set(std::max(m_highestQueued->value(), static_cast<double>(wholeSeconds)));
}

void WriteMetrics::updateHighestSent(double timestampSeconds)
{
    if (m_highestSent == nullptr)
        declareHighestSent();
    m_highestSent->set(std::max(m_highestSent->value(), timestampSeconds));
}

exposition::Scalar& WriteMetrics::declareScalar(bool isCounter, std::string_view name, std::string_view help)
{
    const auto metricName = remoteStorageMetricName(name);
    m_registeredSeries.emplace_back(metricName, m_labels);
    const std::vector<std::string> labels{"remote_name", "url"};
    return isCounter ? m_registry.counter(metricName, help, labels, m_labels)
                     : m_registry.gauge(metricName, help, labels, m_labels);
}

SampleExemplarMetrics WriteMetrics::declarePair(
    bool isCounter, std::string_view name, std::string_view helpPrefix, std::string_view helpSuffix)
{
    const auto declare = [&](const std::string& itemKind) -> exposition::Scalar& {
        return declareScalar(isCounter, itemKind + "_" + std::string(name),
            std::string(helpPrefix) + itemKind + std::string(helpSuffix));
    };
    return {declare("samples"), declare("exemplars")};
}

exposition::Histogram& WriteMetrics::declareBatchDuration()
{
    const auto name = remoteStorageMetricName("sent_batch_duration_seconds");
    m_registeredSeries.emplace_back(name, m_labels);
    return m_registry.histogram(name, "Duration of send calls to the remote storage.",
        {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 60, 120, 300}, {"remote_name", "url"}, m_labels);
}

/// Registers the remote-write metrics for native histograms, because dashboards query them. The metrics stay 0, since
/// HA Lab sends no native histograms.
void WriteMetrics::declareNativeHistogramMetrics()
{
    declareScalar(true, "histograms_total", "Total number of histograms sent to remote storage.");
    declareScalar(true, "histograms_failed_total", "Total number of histograms" + std::string(failedHelpSuffix));
    declareScalar(true, "histograms_retried_total", "Total number of histograms" + std::string(retriedHelpSuffix));
    declareScalar(false, "histograms_pending", "The number of histograms" + std::string(pendingHelpSuffix));
    if (!m_traits.alwaysHonorsRetryAfter)
        declareScalar(true, "histograms_dropped_total",
            "Total number of histograms which were dropped after being read from the WAL before being sent via remote "
            "write, either via relabelling or unintentionally because of an unknown reference ID.");
}

void WriteMetrics::countDropped(WriteDropReason reason, const OutgoingCount& count)
{
    const bool hasReasonLabel = m_traits.alwaysHonorsRetryAfter;
    std::vector<std::string> names{"remote_name", "url"};
    auto values = m_labels;
    if (hasReasonLabel) {
        names.insert(names.begin(), "reason");
        values.insert(values.begin(), std::string(dropReasonLabel(reason)));
    }
    for (const auto& [itemKind, number] :
        {std::pair("samples", count.samples), std::pair("exemplars", count.exemplars)}) {
        if (hasReasonLabel && number == 0)
            continue;
        const auto name = remoteStorageMetricName(itemKind) + "_dropped_total";
        const auto help = std::string("Total number of ") + itemKind +
            " which were dropped after being read from the WAL before being sent via remote write, either via "
            "relabelling" +
            (hasReasonLabel ? ", due to being too old" : "") +
            " or unintentionally because of an unknown reference ID.";
        m_registry.counter(name, help, names, values).add(static_cast<double>(number));
        if (std::pair series(name, values); !std::ranges::contains(m_registeredSeries, series))
            m_registeredSeries.push_back(std::move(series));
    }
}

} // namespace halab::prometheus
