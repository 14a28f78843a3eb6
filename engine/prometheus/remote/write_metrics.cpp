#include "prometheus/remote/write_metrics.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::prometheus {

namespace {

std::string fullName(std::string_view name) { return "prometheus_remote_storage_" + std::string(name); }

std::string_view reasonOf(WriteDrop why)
{
    switch (why) {
    case WriteDrop::ByRelabelling:
        return "dropped_series";
    case WriteDrop::TooOld:
        return "too_old";
    case WriteDrop::UnknownSeries:
        break;
    }
    return "unintentionally_dropped_series";
}

constexpr std::string_view failedBehind = " which failed on send to remote storage, non-recoverable errors.";
constexpr std::string_view retriedBehind =
    " which failed on send to remote storage but were retried because the send error was recoverable.";
constexpr std::string_view skippedName = "prometheus_wal_watcher_notifications_skipped_total";
constexpr std::string_view segmentHelp = "Current segment the WAL watcher is reading records from.";
constexpr std::string_view unreadableHelp =
    "Number of records read by the WAL watcher that resulted in an error when decoding.";
constexpr std::string_view pendingBehind = " pending in the queues shards to be sent to the remote storage.";

} // namespace

WriteMetrics::WriteMetrics(exposition::Registry& registry, const Traits& traits, std::string name, std::string url)
    : m_registry(registry)
    , m_traits(traits)
    , m_labels{std::move(name), std::move(url)}
    , total(both(true, "total", "Total number of ", " sent to remote storage."))
    , failed(both(true, "failed_total", "Total number of ", failedBehind))
    , retried(both(true, "retried_total", "Total number of ", retriedBehind))
    , pending(both(false, "pending", "The number of ", pendingBehind))
    , metadataTotal(scalar(true, "metadata_total", "Total number of metadata entries sent to remote storage."))
    , metadataFailed(
          scalar(true, "metadata_failed_total", "Total number of metadata entries" + std::string(failedBehind)))
    , metadataRetried(
          scalar(true, "metadata_retried_total", "Total number of metadata entries" + std::string(retriedBehind)))
    , bytes(scalar(true, "bytes_total",
          "The total number of bytes of data (not metadata) sent by the queue after compression. Note that when "
          "exemplars "
          "over remote write is enabled the exemplars included in a remote write request count towards this metric."))
    , metadataBytes(scalar(
          true, "metadata_bytes_total", "The total number of bytes of metadata sent by the queue after compression."))
    , enqueueRetries(scalar(
          true, "enqueue_retries_total", "Total number of times enqueue has failed because a shards queue was full."))
    , shards(scalar(false, "shards", "The number of shards used for parallel sending to the remote storage."))
    , shardsDesired(scalar(false, "shards_desired",
          "The number of shards that the queues shard calculation wants to run based on the rate of samples in vs. "
          "samples out."))
    , shardsMax(scalar(false, "shards_max", "The maximum number of shards that the queue is allowed to run."))
    , shardsMin(scalar(false, "shards_min", "The minimum number of shards that the queue is allowed to run."))
    , shardCapacity(scalar(false, "shard_capacity",
          "The capacity of each shard of the queue used for parallel sending to the remote storage."))
    , samplesPerSendMax(scalar(false, "max_samples_per_send",
          "The maximum number of samples to be sent, in a single request, to the remote storage. Note that, when "
          "sending "
          "of exemplars over remote write is enabled, exemplars count towards this limt."))
    , batchDuration(duration())
{
    ofReader(false, "current_segment", segmentHelp);
    ofReader(true, "record_decode_failures_total", unreadableHelp);
    declareHistograms();
    if (traits.knows(v3_5))
        declareSent();
    if (traits.knows(v3_7))
        m_highestQueued = &scalar(false, "queue_highest_timestamp_seconds",
            "Highest timestamp that was enqueued, in seconds since epoch. Initialized to 0 when no data has been "
            "received yet.");
    ofReader(true, "samples_sent_pre_tailing_total",
        "Number of sample records read by the WAL watcher and sent to remote write during replay of existing WAL.");
    if (traits.knows(v2_53))
        ofReader(true, "notifications_skipped_total",
            "The number of WAL write notifications that the Watcher has skipped due to already being in a WAL read "
            "routine.");
    if (!m_traits.retriesAsAsked) // in later releases these series appear with the first drop
        dropped(WriteDrop::ByRelabelling, {});
}

WriteMetrics::~WriteMetrics()
{
    for (const auto& [name, values] : m_series)
        if (name != skippedName) // Prometheus does not remove this one either
            m_registry.remove(name, values);
}

/// Returns a prometheus_wal_watcher_* metric of this queue. It is looked up on every call, because a replaced queue of
/// the same name removes the series when it is finally destroyed.
exposition::Scalar& WriteMetrics::ofReader(bool isCounter, std::string_view name, std::string_view help)
{
    const std::pair series("prometheus_wal_watcher_" + std::string(name), exposition::LabelValues{m_labels.front()});
    if (std::ranges::find(m_series, series) == m_series.end())
        m_series.push_back(series);
    return isCounter ? m_registry.counter(series.first, help, {"consumer"}, series.second)
                     : m_registry.gauge(series.first, help, {"consumer"}, series.second);
}

void WriteMetrics::failedToRead() { ofReader(true, "record_decode_failures_total", unreadableHelp).add(); }

void WriteMetrics::read(tsdb::wal::RecordType type, tsdb::wal::SegmentIndex segment)
{
    constexpr std::array<std::string_view, 8> names{"series", "samples", "tombstones", "exemplars", "mmapmarkers",
        "metadata", "histogram_samples", "float_histogram_samples"};
    ofReader(false, "current_segment", segmentHelp).set(static_cast<double>(segment));
    const auto number = static_cast<std::size_t>(type) - 1;
    const exposition::LabelValues values{
        m_labels.front(), std::string(number < names.size() ? names[number] : "unknown")};
    const char* const name = "prometheus_wal_watcher_records_read_total";
    m_registry.counter(name, "Number of records read by the WAL watcher from the WAL.", {"consumer", "type"}, values)
        .add();
    if (std::pair series(std::string(name), values); std::ranges::find(m_series, series) == m_series.end())
        m_series.push_back(std::move(series));
}

void WriteMetrics::declareSent()
{
    m_highestSent = &scalar(false, "queue_highest_sent_timestamp_seconds",
        std::string("Timestamp from a WAL sample, the highest timestamp successfully sent by this queue, in seconds "
                    "since epoch.") +
            (m_traits.quotesRefusals ? " Initialized to 0 when no data has been sent yet." : ""));
}

void WriteMetrics::queued(std::int64_t milliseconds)
{
    const std::int64_t wholeSeconds = milliseconds / 1000;
    if (m_highestQueued != nullptr)
        m_highestQueued->set(std::max(m_highestQueued->value(), static_cast<double>(wholeSeconds)));
}

void WriteMetrics::sent(double newest)
{
    if (m_highestSent == nullptr)
        declareSent();
    m_highestSent->set(std::max(m_highestSent->value(), newest));
}

exposition::Scalar& WriteMetrics::scalar(bool isCounter, std::string_view name, std::string_view help)
{
    const auto whole = fullName(name);
    m_series.emplace_back(whole, m_labels);
    const std::vector<std::string> labels{"remote_name", "url"};
    return isCounter ? m_registry.counter(whole, help, labels, m_labels)
                     : m_registry.gauge(whole, help, labels, m_labels);
}

CountedBoth WriteMetrics::both(bool isCounter, std::string_view name, std::string_view before, std::string_view behind)
{
    const auto of = [&](const std::string& what) -> exposition::Scalar& {
        return scalar(isCounter, what + "_" + std::string(name), std::string(before) + what + std::string(behind));
    };
    return {of("samples"), of("exemplars")};
}

exposition::Histogram& WriteMetrics::duration()
{
    const auto name = fullName("sent_batch_duration_seconds");
    m_series.emplace_back(name, m_labels);
    return m_registry.histogram(name, "Duration of send calls to the remote storage.",
        {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 60, 120, 300}, {"remote_name", "url"}, m_labels);
}

/// We have no native histograms, so these metrics stay 0, but dashboards query them.
void WriteMetrics::declareHistograms()
{
    scalar(true, "histograms_total", "Total number of histograms sent to remote storage.");
    scalar(true, "histograms_failed_total", "Total number of histograms" + std::string(failedBehind));
    scalar(true, "histograms_retried_total", "Total number of histograms" + std::string(retriedBehind));
    scalar(false, "histograms_pending", "The number of histograms" + std::string(pendingBehind));
    if (!m_traits.retriesAsAsked)
        scalar(true, "histograms_dropped_total",
            "Total number of histograms which were dropped after being read from the WAL before being sent via remote "
            "write, either via relabelling or unintentionally because of an unknown reference ID.");
}

void WriteMetrics::dropped(WriteDrop why, const OutgoingCount& count)
{
    const bool saysWhy = m_traits.retriesAsAsked;
    std::vector<std::string> names{"remote_name", "url"};
    auto values = m_labels;
    if (saysWhy) {
        names.insert(names.begin(), "reason");
        values.insert(values.begin(), std::string(reasonOf(why)));
    }
    for (const auto& [what, number] : {std::pair("samples", count.samples), std::pair("exemplars", count.exemplars)}) {
        if (saysWhy && number == 0)
            continue;
        const auto name = fullName(what) + "_dropped_total";
        const auto help = std::string("Total number of ") + what +
            " which were dropped after being read from the WAL before being sent via remote write, either via "
            "relabelling" +
            (saysWhy ? ", due to being too old" : "") + " or unintentionally because of an unknown reference ID.";
        m_registry.counter(name, help, names, values).add(static_cast<double>(number));
        if (std::pair series(name, values); std::ranges::find(m_series, series) == m_series.end())
            m_series.push_back(std::move(series));
    }
}

} // namespace halab::prometheus
