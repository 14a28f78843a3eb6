#pragma once

// The common store of several Prometheus servers: takes what they send by remote write, and is asked like a Prometheus.
// What replicas send twice it treats in one of three ways: it takes the samples of one of them (Mimir, Cortex), joins
// their series when they are read (Thanos), or lets all write one series and thins that out (VictoriaMetrics).

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"
#include "prometheus/flags/options.h"

#include <memory>
#include <string>

namespace halab::lab {

struct StoreOptions {
    std::string listenAddress = ":9090";
    std::string replicas = "elect"; ///< or merge, dedup, keep
    std::string counters = "corrected"; ///< or raw
    std::string replicaLabel; ///< empty: __replica__ where one is elected, else replica
    prometheus::ReplicaOptions ofMode; ///< what needs no translation
    Duration retention = std::chrono::hours{6};
};

void bindFlags(Flags& flags, StoreOptions& options);

std::unique_ptr<Node> makeStore(Host& host, const StoreOptions& options);

} // namespace halab::lab
