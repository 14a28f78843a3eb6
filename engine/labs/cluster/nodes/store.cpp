#include "cluster/nodes/store.h"

#include "base/durations.h"
#include "prometheus/server.h"

#include <map>

namespace halab::lab {

namespace {

constexpr char storeConfigFile[] = "store.yml";

prometheus::ReplicaOptions toReplicaOptions(const StoreOptions& options)
{
    using Mode = prometheus::ReplicaOptions::Mode;
    auto replicas = options.modeOptions;
    const std::map<std::string, Mode> modes{
        {"elect", Mode::Elect}, {"merge", Mode::Merge}, {"dedup", Mode::Dedup}, {"keep", Mode::Keep}};
    replicas.mode = modes.at(options.replicaMode);
    replicas.correctsCounters = options.counterMode == "corrected";
    replicas.replicaLabel = !options.replicaLabel.empty() ? options.replicaLabel
        : replicas.mode == Mode::Elect                    ? "__replica__"
                                                          : "replica";
    return replicas;
}

} // namespace

void bindFlags(Flags& flags, StoreOptions& options)
{
    flags.choice("replicas", options.replicaMode, {"elect", "merge", "dedup", "keep"},
        "What to do with samples from several replicas. elect: accept the samples of one replica, as Mimir and Cortex "
        "do. merge: keep all samples and read them as one series, as a Thanos Querier does. dedup: accept samples in "
        "any order and read one for each interval, as VictoriaMetrics does. keep: keep all samples and read them as "
        "they are.");
    flags.string("replica-label", options.replicaLabel,
        "The label that differs between replicas. The default is __replica__ with elect, otherwise replica.");
    flags.string("cluster-label", options.modeOptions.clusterLabel,
        "The label that all replicas of a cluster have in common. Only with elect.");
    flags.goDuration("failover-timeout", options.modeOptions.failoverTimeout,
        "Time without samples from the elected replica until another one is elected. Only with elect.");
    flags.goDuration("update-timeout", options.modeOptions.updateTimeout,
        "How often to decide which replica is elected. Only with elect.");
    flags.choice("counters", options.counterMode, {"corrected", "raw"},
        "What rate, irate, increase and resets read when the merged series changes to a replica with a lower value. "
        "corrected: that replica is raised by the difference, as Thanos does. raw: the value falls. Only with merge.");
    flags.goDuration("dedup.minScrapeInterval", options.modeOptions.dedupInterval,
        "Of each interval of this length, only the last sample of a series is read. 0s reads all. Only with dedup.");
    flags.prometheusDuration("retention", options.retention, "How long samples are kept.");
}

std::string findMergedLabel(const std::vector<std::string>& arguments)
{
    StoreOptions options;
    Flags flags("", "");
    bindFlags(flags, options);
    if (!flags.parse(arguments))
        return {};
    const auto replicas = toReplicaOptions(options);
    return replicas.mode == prometheus::ReplicaOptions::Mode::Merge ? replicas.replicaLabel : std::string();
}

/// Creates a node that stores remote-write samples. It is implemented as a Prometheus without scrape jobs.
std::unique_ptr<Node> makeStore(Host& host, const StoreOptions& options)
{
    prometheus::Options out(prometheus::newestVerifiedRelease());
    out.role = "store";
    out.webListenAddresses = {options.listenAddress};
    out.enableRemoteWriteReceiver = true;
    out.storage.retentionTime = options.retention;
    out.replicas = toReplicaOptions(options);
    out.replicas.file = "replicas.json"; // Mimir also persists the election across restarts, in a key-value store
    out.configFile = storeConfigFile;
    const bool acceptsOutOfOrder = out.replicas.mode == prometheus::ReplicaOptions::Mode::Dedup;
    const auto window = formatDuration(acceptsOutOfOrder ? options.retention : Duration::zero());
    // If the write fails, the store reports the error when it loads the file.
    static_cast<void>(
        host.disk().replace(out.configFile, "storage: {tsdb: {out_of_order_time_window: " + window + "}}\n"));
    return prometheus::makeServer(host, std::move(out));
}

} // namespace halab::lab
