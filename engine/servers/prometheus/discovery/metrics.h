#pragma once

// The prometheus_sd_* metrics of service discovery.

#include "exposition/registry.h"
#include "prometheus/traits.h"

#include <string>

namespace halab::prometheus {

/// Returns the counter of Kubernetes events ("add", "update" or "delete") for a role.
exposition::Scalar& kubernetesEventCounter(exposition::Registry& registry, const std::string& role, const char* event);

/// The work queue metrics of one Kubernetes discovery role, as in Kubernetes' client-go. A queue item is an object
/// change that has not been converted into targets yet.
struct KubernetesQueueMetrics {
    KubernetesQueueMetrics(exposition::Registry& registry, const std::string& role);

    exposition::Scalar& itemsAdded;
    exposition::Scalar& depth;
    exposition::Summary& latency;
    exposition::Summary& workDuration;
};

/// Updates the metrics of one discovery manager in the server's registry.
struct DiscoveryMetrics {
    /// Registers the metrics in `registry`. `name` is the discovery manager's name: "scrape" or "notify".
    DiscoveryMetrics(exposition::Registry& registry, const std::string& name, const Traits& traits);

    /// Adds 2 to prometheus_sd_received_updates_total for each static target list. One update stands for the list's
    /// targets, the other for the end of the list.
    void countStaticUpdates(std::size_t listCount);
    /// Counts an update received from a source.
    void countReceivedUpdate();
    /// Increments prometheus_sd_updates_total, which counts the target updates that service discovery passes to its
    /// consumers.
    void countSentUpdate();
    /// Sets the number of discovered targets for `config`, which names a scrape job or an `alertmanagers` entry.
    void setDiscoveredTargets(const std::string& config, std::size_t targets);
    /// Removes the discovered-targets series of a scrape job or `alertmanagers` entry that is no longer configured.
    /// Does nothing if the emulated release keeps such series.
    void removeConfig(const std::string& config);

private:
    exposition::Scalar& receivedUpdatesCounter();

    exposition::Registry& m_registry;
    std::string m_managerName;
    bool m_keepsRemovedConfigs;
};

} // namespace halab::prometheus
