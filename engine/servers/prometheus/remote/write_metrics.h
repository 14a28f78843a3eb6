#pragma once

// The metrics of one remote write queue. Their series are removed when the queue is destroyed. The names and help texts
// are from /metrics of Prometheus 2.42, 2.53 and 3.5.

#include "exposition/registry.h"
#include "prometheus/remote/outgoing.h"
#include "prometheus/traits.h"
#include "tsdb/wal/records.h"
#include "tsdb/wal/segments.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// A pair of corresponding metrics, one for samples and one for exemplars.
struct SampleExemplarMetrics {
    exposition::Scalar& samples;
    exposition::Scalar& exemplars;

    void add(const OutgoingCount& count) const
    {
        samples.add(static_cast<double>(count.samples));
        exemplars.add(static_cast<double>(count.exemplars));
    }
};

/// Why a sample or exemplar that was read from the WAL is not sent.
enum class WriteDropReason { ByRelabelling, TooOld, UnknownSeries };

class WriteMetrics {
public:
    WriteMetrics(exposition::Registry& registry, const Traits& traits, std::string name, std::string url);
    ~WriteMetrics();
    WriteMetrics(const WriteMetrics&) = delete;
    WriteMetrics& operator=(const WriteMetrics&) = delete;

    void countDropped(WriteDropReason reason, const OutgoingCount& count);
    /// Returns the timestamp of the newest sent sample in Unix seconds, or 0 if there is none. Before 3.5, its gauge
    /// appears only after the first send.
    double highestSent() const { return m_highestSent == nullptr ? 0 : m_highestSent->value(); }
    void updateHighestSent(double timestampSeconds);
    /// Records that a sample with this timestamp was added to a shard. The gauge exists since 3.7.
    void updateHighestQueued(std::int64_t milliseconds);
    /// Counts a record that was read from the WAL, and updates the current segment.
    void countWalRecord(tsdb::wal::RecordType type, tsdb::wal::SegmentIndex segment);
    void countDecodeFailure();

private:
    void declareHighestSent();
    exposition::Scalar& walWatcherMetric(bool isCounter, std::string_view name, std::string_view help);
    exposition::Scalar& declareScalar(bool isCounter, std::string_view name, std::string_view help);
    SampleExemplarMetrics declarePair(
        bool isCounter, std::string_view name, std::string_view helpPrefix, std::string_view helpSuffix);
    exposition::Histogram& declareBatchDuration();
    void declareNativeHistogramMetrics();

    exposition::Registry& m_registry;
    const Traits& m_traits;
    /// The values of the labels remote_name and url, which identify this queue's metrics.
    exposition::LabelValues m_labels;
    exposition::Scalar *m_highestSent = nullptr, *m_highestQueued = nullptr;
    /// The metric name and label values of each series that this object registered. The destructor removes these
    /// series.
    std::vector<std::pair<std::string, exposition::LabelValues>> m_registeredSeries;

public:
    SampleExemplarMetrics total, failed, retried, pending;
    exposition::Scalar &metadataTotal, &metadataFailed, &metadataRetried;
    exposition::Scalar &bytes, &metadataBytes, &enqueueRetries;
    exposition::Scalar &shards, &shardsDesired, &shardsMax, &shardsMin, &shardCapacity, &samplesPerSendMax;
    exposition::Histogram& batchDuration;
};

} // namespace halab::prometheus
