#pragma once

// The prometheus_sd_* metrics of service discovery.

#include "exposition/registry.h"
#include "prometheus/traits.h"

#include <string>

namespace halab::prometheus {

/// Returns the counter of Kubernetes events ("add", "update" or "delete") for a role.
exposition::Scalar& kubernetesEventCounter(exposition::Registry& registry, const std::string& role, const char* event);

/// Metrics about a role's changes that wait to be converted into targets. They mirror the work queue metrics of
/// Kubernetes' client-go.
struct KubernetesQueueMetrics {
    KubernetesQueueMetrics(exposition::Registry& registry, const std::string& role);

    exposition::Scalar& itemsAdded;
    exposition::Scalar& depth;
    exposition::Summary& latency;
    exposition::Summary& workDuration;
};

/// Updates the metrics of one discovery manager in the server's registry.
struct DiscoveryMetrics {
    /// `name` is the manager's name: "scrape" or "notify".
    DiscoveryMetrics(exposition::Registry& registry, const std::string& name, const Traits& traits);

    /// Counts two received updates per static target list: one for its targets and one for its end.
    void countStaticUpdates(std::size_t listCount);
    /// Counts an update received from a source.
    void countReceivedUpdate();
    /// Counts an update forwarded to the consumer.
    void countSentUpdate();
    /// Sets the number of discovered targets of a job or an Alertmanager block.
    void setDiscoveredTargets(const std::string& config, std::size_t targets);
    /// Removes the series of a job or block that is no longer configured, if the emulated release does so.
    void removeConfig(const std::string& config);

private:
    exposition::Scalar& receivedUpdatesCounter();

    exposition::Registry& m_registry;
    std::string m_managerName;
    bool m_keepsRemovedConfigs;
};

} // namespace halab::prometheus
