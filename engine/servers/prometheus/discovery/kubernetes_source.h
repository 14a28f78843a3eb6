#pragma once

// Implements kubernetes_sd_configs, which discovers targets by watching the Kubernetes API (Prometheus'
// discovery/kubernetes).

#include "prometheus/discovery/kubernetes/targets.h"
#include "prometheus/discovery/kubernetes/watch.h"
#include "prometheus/discovery/metrics.h"
#include "prometheus/discovery/source.h"

#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab::prometheus {

class KubernetesSource final : public TargetSource {
public:
    KubernetesSource(KubernetesDiscovery config, TargetSourceContext context);

    void start() override;
    void poll() override;

private:
    /// Creates the watches, one per namespace, that keep `cache` up to date with the objects of a role.
    void addWatches(const char* roleName, kubernetes::ObjectCache& cache);
    /// Returns the name under which this source reports its targets: "ROLE of HOST:PORT".
    std::string originName() const;
    /// Returns the namespaces for which an initial list is still missing, for example because access is denied. ""
    /// stands for all namespaces.
    std::set<std::string> unsyncedNamespaces() const;

    KubernetesDiscovery m_config;
    Url m_apiServer;
    std::string m_ownNamespace;
    std::unique_ptr<outbound::Client> m_client;
    kubernetes::WatchedObjects m_cluster;
    std::vector<std::unique_ptr<kubernetes::ResourceWatch>> m_watches;
    KubernetesQueueMetrics m_queueMetrics;
    Duration m_firstChangeAt{}; ///< when the oldest unprocessed change arrived
    bool m_hasChanged = false;
};

} // namespace halab::prometheus
