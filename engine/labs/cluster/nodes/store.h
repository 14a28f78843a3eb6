#pragma once

// A central store that receives remote write from several Prometheus servers and serves queries like a Prometheus. It
// deduplicates replicas in one of three ways: it accepts one elected replica (Mimir, Cortex), merges their series at
// query time (Thanos), or lets all write one series and downsamples it (VictoriaMetrics).

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"
#include "prometheus/flags/options.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct StoreOptions {
    std::string listenAddress = ":9090";
    /// How the store handles samples from several Prometheus replicas:
    /// "elect" accepts the samples of one replica.
    /// "merge" reads all replicas as one series.
    /// "dedup" reads one sample per interval.
    /// "keep" returns all samples unchanged.
    std::string replicaMode = "elect";
    /// How counters are read when the series of several replicas are merged. Switching to a replica with a lower value
    /// makes a counter drop. "corrected" hides that drop, and "raw" keeps it.
    std::string counterMode = "corrected";
    /// The name of the label that distinguishes Prometheus replicas. If empty, defaults to "__replica__" when
    /// `replicaMode` is "elect", and to "replica" otherwise.
    std::string replicaLabel;
    /// Further settings for handling Prometheus replicas, such as the failover timeout. Command-line flags set them
    /// directly.
    prometheus::ReplicaOptions modeOptions;
    Duration retention = std::chrono::hours{6};
};

void bindFlags(Flags& flags, StoreOptions& options);

/// Returns the replica label of a store with these flags if it merges replicas, and otherwise an empty string.
std::string findMergedLabel(const std::vector<std::string>& arguments);

std::unique_ptr<Node> makeStore(Host& host, const StoreOptions& options);

} // namespace halab::lab
