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

namespace halab::lab {

struct StoreOptions {
    std::string listenAddress = ":9090";
    std::string replicaMode = "elect"; ///< "elect", "merge", "dedup" or "keep"
    /// How to treat a counter when merge mode switches to a replica with a lower value: "corrected" hides the drop, and
    /// "raw" keeps it.
    std::string counterMode = "corrected";
    std::string replicaLabel; ///< if empty, "__replica__" in elect mode and "replica" otherwise
    prometheus::ReplicaOptions modeOptions; ///< mode-specific settings that flags set directly
    Duration retention = std::chrono::hours{6};
};

void bindFlags(Flags& flags, StoreOptions& options);

std::unique_ptr<Node> makeStore(Host& host, const StoreOptions& options);

} // namespace halab::lab
