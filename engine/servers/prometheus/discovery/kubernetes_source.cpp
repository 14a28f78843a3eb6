#include "prometheus/discovery/kubernetes_source.h"

#include "prometheus/discovery/kubernetes/access.h"
#include "prometheus/discovery/metrics.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::prometheus {

namespace {

/// The first Prometheus release (300 means 3.0) in which the endpoints and endpointslice roles include init containers.
constexpr int initContainersSince = 300;

/// A resource type of the Kubernetes API, such as pods. `role` is the role name by which the `selectors` of
/// kubernetes_sd_configs refer to this type.
struct ResourceKind {
    std::string_view role, group, plural;
    bool isNamespaced = true;
};

constexpr std::array<ResourceKind, 7> resourceKinds{{{"node", "/api/v1", "nodes", false},
    {"namespace", "/api/v1", "namespaces", false}, {"service", "/api/v1", "services"}, {"pod", "/api/v1", "pods"},
    {"endpoints", "/api/v1", "endpoints"}, {"endpointslice", "/apis/discovery.k8s.io/v1", "endpointslices"},
    {"ingress", "/apis/networking.k8s.io/v1", "ingresses"}}};

} // namespace

KubernetesSource::KubernetesSource(KubernetesDiscovery config, TargetSourceContext context)
    : TargetSource(std::move(context), "kubernetes")
    , m_config(std::move(config))
    , m_queueMetrics(metrics(), m_config.role)
{
}

std::string KubernetesSource::originName() const { return m_config.role + " of " + m_apiServer.authority(); }

void KubernetesSource::start()
{
    auto access = kubernetes::resolveApiAccess(m_config, host().disk(), services().options.environment);
    if (!access) {
        log("error", "Cannot create service discovery", {{"err", access.error().message}});
        return reportError("Kubernetes", access.error().message);
    }
    m_apiServer = std::move(access->server);
    m_ownNamespace = std::move(access->ownNamespace);
    m_client = makeClient(services(), std::move(access->client));
    const std::string& role = m_config.role;
    const bool hasEndpoints = role == "endpoints" || role == "endpointslice";
    if (role == "endpoints")
        addWatches("endpoints", m_cluster.endpoints);
    if (role == "endpointslice")
        addWatches("endpointslice", m_cluster.endpointSlices);
    if (role == "ingress")
        addWatches("ingress", m_cluster.ingresses);
    if (role == "service" || hasEndpoints)
        addWatches("service", m_cluster.services);
    if (role == "pod" || hasEndpoints)
        addWatches("pod", m_cluster.pods);
    if (role == "node" || (m_config.attachNode && (role == "pod" || hasEndpoints)))
        addWatches("node", m_cluster.nodes);
    if (m_config.attachNamespace && role != "node")
        addWatches("namespace", m_cluster.namespaces);
    for (const auto& resourceWatch : m_watches)
        resourceWatch->start();
}

void KubernetesSource::addWatches(const char* roleName, kubernetes::ObjectCache& cache)
{
    const ResourceKind& kind = *std::ranges::find(resourceKinds, roleName, &ResourceKind::role);
    std::vector<std::string> namespaces = m_config.namespaces;
    if (!m_ownNamespace.empty())
        namespaces.push_back(m_ownNamespace);
    if (namespaces.empty() || !kind.isNamespaced)
        namespaces = {""};
    const auto selector = std::ranges::find(m_config.selectors, roleName, &KubernetesDiscovery::Selector::role);
    const bool hasSelector = selector != m_config.selectors.end();
    for (const std::string& nameSpace : namespaces)
        m_watches.push_back(std::make_unique<kubernetes::ResourceWatch>(services(), *m_client, m_apiServer,
            kubernetes::WatchedResource{.apiPath = std::string(kind.group),
                .plural = std::string(kind.plural),
                .nameSpace = nameSpace,
                .labelSelector = hasSelector ? selector->label : "",
                .fieldSelector = hasSelector ? selector->field : ""},
            cache,
            kubernetes::ResourceWatch::Listener{.onChange =
                                                    [this, role = std::string(kind.role)](const char* event) {
                                                        if (!std::exchange(m_hasChanged, true))
                                                            m_firstChangeAt = host().clock().elapsed();
                                                        m_queueMetrics.itemsAdded.add();
                                                        m_queueMetrics.depth.add();
                                                        if (std::string_view(event) != "list" && role != "namespace")
                                                            kubernetesEventCounter(metrics(), role, event).add();
                                                    },
                .onError =
                    [this](const std::string& error) {
                        metrics()
                            .counter(
                                "prometheus_sd_kubernetes_failures_total", "The number of failed WATCH/LIST requests.")
                            .add();
                        log("error", "Failed to watch", {{"err", error}});
                        reportError(originName(), error);
                    }}));
}

std::set<std::string> KubernetesSource::unsyncedNamespaces() const
{
    std::set<std::string> unsynced;
    for (const auto& watch : m_watches)
        if (!watch->hasSynced())
            unsynced.insert(watch->nameSpace());
    return unsynced;
}

/// Reports the targets if any watched object has changed. A namespace is included as soon as its initial lists have
/// arrived, without waiting for other namespaces. All cluster-wide lists must have arrived first.
void KubernetesSource::poll()
{
    const auto unsynced = unsyncedNamespaces();
    const bool hasSyncedNamespace = std::ranges::any_of(m_watches,
        [&](const auto& watch) { return !watch->nameSpace().empty() && !unsynced.contains(watch->nameSpace()); });
    const bool isReady = unsynced.empty() || (hasSyncedNamespace && !unsynced.contains(""));
    if (!isReady || !std::exchange(m_hasChanged, false))
        return;
    const Duration startedAt = host().clock().elapsed();
    m_queueMetrics.latency.observe(seconds(startedAt - m_firstChangeAt));
    m_queueMetrics.depth.set(0);
    reportTargets(originName(),
        kubernetes::buildTargets(m_cluster,
            {.role = m_config.role,
                .attachesNode = m_config.attachNode,
                .attachesNamespace = m_config.attachNamespace,
                .includesInitContainers = services().options.traits().isAtLeast(initContainersSince),
                .unsyncedNamespaces = unsynced}));
    m_queueMetrics.workDuration.observe(seconds(host().clock().elapsed() - startedAt));
}

} // namespace halab::prometheus
