#include "prometheus/discovery/kubernetes_source.h"

#include "prometheus/discovery/kubernetes/access.h"
#include "prometheus/discovery/metrics.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::prometheus {

namespace {

/// The Prometheus release from which the endpoint roles include init containers.
constexpr int initContainersSince = 300;

/// A resource type of the Kubernetes API, and the role whose selectors apply to it.
struct Kind {
    std::string_view role, group, plural;
    bool isInNamespace = true;
};

constexpr std::array<Kind, 7> kinds{{{"node", "/api/v1", "nodes", false}, {"namespace", "/api/v1", "namespaces", false},
    {"service", "/api/v1", "services"}, {"pod", "/api/v1", "pods"}, {"endpoints", "/api/v1", "endpoints"},
    {"endpointslice", "/apis/discovery.k8s.io/v1", "endpointslices"},
    {"ingress", "/apis/networking.k8s.io/v1", "ingresses"}}};

} // namespace

KubernetesSource::KubernetesSource(KubernetesDiscovery config, SourceSetting setting)
    : TargetSource(std::move(setting), "kubernetes")
    , m_config(std::move(config))
    , m_queue(metrics(), m_config.role)
{
}

std::string KubernetesSource::place() const { return m_config.role + " of " + m_server.authority(); }

void KubernetesSource::start()
{
    auto access = kubernetes::accessOf(m_config, host().disk(), services().options.environment);
    if (!access) {
        log("error", "Cannot create service discovery", {{"err", access.error().message}});
        return failed("Kubernetes", access.error().message);
    }
    m_server = std::move(access->server);
    m_ownNamespace = std::move(access->ownNamespace);
    m_client = makeClient(services(), std::move(access->client));
    const std::string& role = m_config.role;
    const bool hasEndpoints = role == "endpoints" || role == "endpointslice";
    if (role == "endpoints")
        watch("endpoints", m_cluster.endpoints);
    if (role == "endpointslice")
        watch("endpointslice", m_cluster.endpointSlices);
    if (role == "ingress")
        watch("ingress", m_cluster.ingresses);
    if (role == "service" || hasEndpoints)
        watch("service", m_cluster.services);
    if (role == "pod" || hasEndpoints)
        watch("pod", m_cluster.pods);
    if (role == "node" || (m_config.attachNode && (role == "pod" || hasEndpoints)))
        watch("node", m_cluster.nodes);
    if (m_config.attachNamespace && role != "node")
        watch("namespace", m_cluster.namespaces);
    for (const auto& one : m_watches)
        one->begin();
}

void KubernetesSource::watch(const char* name, kubernetes::Objects& into)
{
    const Kind& kind = *std::ranges::find(kinds, name, &Kind::role);
    std::vector<std::string> namespaces = m_config.namespaces;
    if (!m_ownNamespace.empty())
        namespaces.push_back(m_ownNamespace);
    if (namespaces.empty() || !kind.isInNamespace)
        namespaces = {""};
    const auto selector = std::ranges::find(m_config.selectors, name, &KubernetesDiscovery::Selector::role);
    const bool isSelected = selector != m_config.selectors.end();
    for (const std::string& nameSpace : namespaces)
        m_watches.push_back(std::make_unique<kubernetes::Watch>(services(), *m_client, m_server,
            kubernetes::Resource{.group = std::string(kind.group),
                .plural = std::string(kind.plural),
                .nameSpace = nameSpace,
                .labelSelector = isSelected ? selector->label : "",
                .fieldSelector = isSelected ? selector->field : ""},
            into,
            kubernetes::Watch::Listener{.changed =
                                            [this, role = std::string(kind.role)](const char* what) {
                                                if (!std::exchange(m_hasChanged, true))
                                                    m_changedAt = host().clock().elapsed();
                                                m_queue.items.add();
                                                m_queue.depth.add();
                                                if (std::string_view(what) != "list" && role != "namespace")
                                                    kubernetesEvents(metrics(), role, what).add();
                                            },
                .failed =
                    [this](const std::string& error) {
                        metrics()
                            .counter(
                                "prometheus_sd_kubernetes_failures_total", "The number of failed WATCH/LIST requests.")
                            .add();
                        log("error", "Failed to watch", {{"err", error}});
                        failed(place(), error);
                    }}));
}

std::set<std::string> KubernetesSource::waitingNamespaces() const
{
    std::set<std::string> waiting;
    for (const auto& watch : m_watches)
        if (!watch->isComplete())
            waiting.insert(watch->nameSpace());
    return waiting;
}

/// Reports the targets of each namespace once its lists have arrived, without waiting for the other namespaces.
void KubernetesSource::lookAgain()
{
    const auto waiting = waitingNamespaces();
    const bool hasAny = std::ranges::any_of(m_watches,
        [&](const auto& watch) { return !watch->nameSpace().empty() && !waiting.contains(watch->nameSpace()); });
    const bool isReady = waiting.empty() || (hasAny && !waiting.contains(""));
    if (!isReady || !std::exchange(m_hasChanged, false))
        return;
    const Duration began = host().clock().elapsed();
    m_queue.latency.observe(seconds(began - m_changedAt));
    m_queue.depth.set(0);
    found(place(),
        kubernetes::targetsOf(m_cluster,
            {.role = m_config.role,
                .attachesNode = m_config.attachNode,
                .attachesNamespace = m_config.attachNamespace,
                .knowsInitContainers = services().options.traits().knows(initContainersSince),
                .waitingNamespaces = waiting}));
    m_queue.work.observe(seconds(host().clock().elapsed() - began));
}

} // namespace halab::prometheus
