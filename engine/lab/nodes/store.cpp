#include "lab/nodes/store.h"

#include "prometheus/server.h"

namespace halab::lab {

namespace store_detail {

constexpr char configFile[] = "store.yml";

prometheus::ReplicaOptions replicasOf(const StoreOptions& options)
{
    using Mode = prometheus::ReplicaOptions::Mode;
    auto replicas = options.election;
    replicas.mode = options.replicas == "elect" ? Mode::Elect : options.replicas == "merge" ? Mode::Merge : Mode::Keep;
    replicas.replicaLabel = !options.replicaLabel.empty() ? options.replicaLabel
        : replicas.mode == Mode::Elect                    ? "__replica__"
                                                          : "replica";
    return replicas;
}

} // namespace store_detail

void bindFlags(Flags& flags, StoreOptions& options)
{
    flags.choice("replicas", options.replicas, {"elect", "merge", "keep"},
        "What to do with samples from several replicas. elect: accept the samples of one replica, as Mimir and Cortex "
        "do. merge: keep all samples and read them as one series, as a Thanos Querier does. keep: keep all samples and "
        "read them as they are.");
    flags.string("replica-label", options.replicaLabel,
        "The label that differs between replicas. The default is __replica__ with elect, otherwise replica.");
    flags.string("cluster-label", options.election.clusterLabel,
        "The label that all replicas of a cluster have in common. Only with elect.");
    flags.goDuration("failover-timeout", options.election.failoverTimeout,
        "Time without samples from the elected replica until another one is elected. Only with elect.");
    flags.goDuration("update-timeout", options.election.updateTimeout,
        "How often to record that the elected replica still sends samples. Only with elect.");
    flags.prometheusDuration("retention", options.retention, "How long samples are kept.");
}

/// Within it is a Prometheus that has nothing to scrape.
std::unique_ptr<Node> makeStore(Host& host, const StoreOptions& options)
{
    prometheus::Options out(prometheus::newestComparedRelease());
    out.role = "store";
    out.webListenAddresses = {options.listenAddress};
    out.enableRemoteWriteReceiver = true;
    out.storage.retentionTime = options.retention;
    out.replicas = store_detail::replicasOf(options);
    out.replicas.file = "replicas.json"; // Mimir keeps it in a store of its own, which outlives it
    out.configFile = store_detail::configFile;
    // A disk that does not take it says so when the store reads it.
    static_cast<void>(host.disk().replace(out.configFile, "global: {}\n"));
    return prometheus::makeServer(host, std::move(out));
}

} // namespace halab::lab
