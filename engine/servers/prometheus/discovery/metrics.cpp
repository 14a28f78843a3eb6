#include "prometheus/discovery/metrics.h"

namespace halab::prometheus {

namespace {

struct SourceCounter {
    const char* name;
    const char* help;
    int sinceVersion = 0;
    int removedInVersion = 10'000;
};

constexpr char discoveredTargetsMetric[] = "prometheus_sd_discovered_targets";

/// Counters that exist from startup, whichever discovery mechanisms are configured.
constexpr SourceCounter sourceCounters[] = {
    {"prometheus_sd_azure_failures_total", "Number of Azure service discovery refresh failures.", 0, 253},
    {"prometheus_sd_dns_lookup_failures_total", "The number of DNS-SD lookup failures."},
    {"prometheus_sd_dns_lookups_total", "The number of DNS-SD lookups."},
    {"prometheus_sd_file_read_errors_total", "The number of File-SD read errors."},
    {"prometheus_sd_file_watcher_errors_total", "The number of File-SD errors caused by filesystem watch failures."},
    {"prometheus_sd_http_failures_total", "Number of HTTP service discovery refresh failures."},
    {"prometheus_sd_kubernetes_failures_total", "The number of failed WATCH/LIST requests.", 253},
    {"prometheus_sd_linode_failures_total", "Number of Linode service discovery refresh failures.", 253},
    {"prometheus_treecache_zookeeper_failures_total", "The total number of ZooKeeper failures."},
};

} // namespace

exposition::Scalar& kubernetesEventCounter(exposition::Registry& registry, const std::string& role, const char* event)
{
    return registry.counter("prometheus_sd_kubernetes_events_total", "The number of Kubernetes events handled.",
        {"event", "role"}, {event, role});
}

KubernetesQueueMetrics::KubernetesQueueMetrics(exposition::Registry& registry, const std::string& role)
    : itemsAdded(registry.counter("prometheus_sd_kubernetes_workqueue_items_total",
          "Total number of items added to the work queue.", {"queue_name"}, {role}))
    , depth(registry.gauge(
          "prometheus_sd_kubernetes_workqueue_depth", "Current depth of the work queue.", {"queue_name"}, {role}))
    , latency(registry.summary("prometheus_sd_kubernetes_workqueue_latency_seconds",
          "How long an item stays in the work queue.", {}, {"queue_name"}, {role}))
    , workDuration(registry.summary("prometheus_sd_kubernetes_workqueue_work_duration_seconds",
          "How long processing an item from the work queue takes.", {}, {"queue_name"}, {role}))
{
    // These gauges stay 0, because no work is in progress while /metrics is written.
    registry.gauge("prometheus_sd_kubernetes_workqueue_unfinished_work_seconds",
        "How long an item has remained unfinished in the work queue.", {"queue_name"}, {role});
    registry.gauge("prometheus_sd_kubernetes_workqueue_longest_running_processor_seconds",
        "Duration of the longest running processor in the work queue.", {"queue_name"}, {role});
}

// The names and help texts are from /metrics of Prometheus 2.42, 2.53 and 3.5.
DiscoveryMetrics::DiscoveryMetrics(exposition::Registry& registry, const std::string& name, const Traits& traits)
    : m_registry(registry)
    , m_managerName(name)
    , m_keepsRemovedConfigs(traits.isAtLeast(v2_53))
{
    registry.gauge("prometheus_sd_failed_configs",
        "Current number of service discovery configurations that failed to load.", {"name"}, {name});
    for (const auto& family : sourceCounters)
        if (traits.isAtLeast(family.sinceVersion) && !traits.isAtLeast(family.removedInVersion))
            registry.counter(family.name, family.help);
    registry.gauge("prometheus_treecache_watcher_goroutines", "The current number of watcher goroutines.");
    if (traits.isAtLeast(v2_53)) {
        registry.counter("prometheus_sd_updates_delayed_total",
            "Total number of update events that couldn't be sent immediately.", {"name"}, {name});
        for (const char* const role : {"endpoints", "endpointslice", "ingress", "node", "pod", "service"})
            for (const char* const event : {"add", "delete", "update"})
                kubernetesEventCounter(registry, role, event);
    }
    registry.summary(
        "prometheus_sd_file_scan_duration_seconds", "The duration of the File-SD scan in seconds.", {0.5, 0.9, 0.99});
}

void DiscoveryMetrics::countStaticUpdates(std::size_t listCount)
{
    if (listCount > 0)
        receivedUpdatesCounter().add(2 * static_cast<double>(listCount));
}

void DiscoveryMetrics::countReceivedUpdate() { receivedUpdatesCounter().add(); }

void DiscoveryMetrics::setDiscoveredTargets(const std::string& config, std::size_t targets)
{
    m_registry
        .gauge(discoveredTargetsMetric, "Current number of discovered targets.", {"config", "name"},
            {config, m_managerName})
        .set(static_cast<double>(targets));
}

/// Removes the discovered-targets series of `config` when emulating a release before 2.53. Since 2.53, Prometheus' own
/// attempt to remove the series fails, so the series keeps its last value.
void DiscoveryMetrics::removeConfig(const std::string& config)
{
    if (!m_keepsRemovedConfigs)
        m_registry.remove(discoveredTargetsMetric, {config, m_managerName});
}

exposition::Scalar& DiscoveryMetrics::receivedUpdatesCounter()
{
    return m_registry.counter("prometheus_sd_received_updates_total",
        "Total number of update events received from the SD providers.", {"name"}, {m_managerName});
}

void DiscoveryMetrics::countSentUpdate()
{
    m_registry
        .counter("prometheus_sd_updates_total", "Total number of update events sent to the SD consumers.", {"name"},
            {m_managerName})
        .add();
}

} // namespace halab::prometheus
