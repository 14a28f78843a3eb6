#pragma once

// Deduplicates the samples of several Prometheus replicas at query time. A Thanos Querier merges series that differ
// only in a replica label (Thanos 0.3x, pkg/dedup/iter.go). VictoriaMetrics downsamples the single series that all
// replicas write (lib/storage/dedup.go, compared with 1.79.5).

#include "model/sample.h"
#include "tsdb/selection.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::tsdb {

struct ReplicaDedupOptions {
    /// Series that differ only in this label are merged, and lose the label. If empty, none are merged.
    std::string replicaLabel = {};
    /// Whether a query for a counter adjusts its values at a switch of replicas; see mergeReplicas().
    bool correctsCounters = true;
    /// The deduplication interval in milliseconds. Each series keeps only the last sample of each interval. 0 keeps all
    /// samples.
    std::int64_t interval = 0;

    bool isDisabled() const { return replicaLabel.empty() && interval <= 0; }
};

/// Merges the time-ordered samples of two replicas into one series. The merge follows one replica until that replica
/// has a gap, and then switches. A gap must be longer than twice the distance between the last two merged samples. If
/// `isCounter` is true, a switch must not look like a counter reset: a replica whose value is below the last merged
/// value is raised by the difference from then on.
std::vector<model::Sample> mergeReplicas(
    const std::vector<model::Sample>& a, const std::vector<model::Sample>& b, bool isCounter);

/// Returns the last sample of each interval. Intervals end at the multiples of `interval`, inclusive.
std::vector<model::Sample> lastOfEachInterval(const std::vector<model::Sample>& samples, std::int64_t interval);

/// Merges the series in `selection` that differ only in the replica label, according to `options`. `want` says which
/// data the result holds. `selection` must contain samples, unless `want` is Want::Labels.
Selection withoutReplicas(const Selection& selection, const ReplicaDedupOptions& options, Want want, Order order);

} // namespace halab::tsdb
