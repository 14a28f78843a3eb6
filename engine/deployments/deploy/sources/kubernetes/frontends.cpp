// Converts Services and Ingresses to frontends of the deployment.

#include "deploy/sources/kubernetes/cluster_context.h"
#include "deploy/sources/kubernetes/model.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the port of `pods` that a port of a Service leads to, or 0 if it is unknown. Returns std::nullopt if the
/// pods have no port of that name and protocol, so that Kubernetes makes no endpoint for it.
std::optional<std::uint16_t> resolveTargetPort(
    const ClusterContext& site, const yaml::Node& servicePort, const PodGroup& pods)
{
    const auto* target =
        memberOf(&servicePort, memberOf(&servicePort, "targetPort") != nullptr ? "targetPort" : "port");
    if (const auto number = numberOf(target); number || target == nullptr || containsTemplate(target))
        return static_cast<std::uint16_t>(number.value_or(0));
    const auto isUdp = [](const yaml::Node& port) { return memberText(&port, "protocol") == "UDP"; };
    for (const char* list : {"containers", "initContainers"})
        for (const auto& container : itemsOf(memberOf(pods.spec, list)))
            for (const auto& port : itemsOf(memberOf(&container, "ports")))
                if (memberText(&port, "name") == target->scalar && isUdp(port) == isUdp(servicePort))
                    return static_cast<std::uint16_t>(numberOf(memberOf(&port, "containerPort")).value_or(0));
    // The operator and the charts add ports that the files do not list.
    const bool listsAllPorts = site.deployment.servers[pods.serverIndexes.front()].syntax == ServerSyntax::Workload &&
        !containsTemplate(memberOf(pods.spec, "containers"));
    return listsAllPorts ? std::nullopt : std::optional(pods.portNamed(target));
}

/// Records a Service's `port` in the server's gossipIngressPorts. Applies only to the gossip port of an Alertmanager
/// with a fixed advertise address. The peers of such an Alertmanager connect through the Service, for both TCP and UDP.
void addGossipPort(DeployedServer& server, const PublishedPort& port)
{
    const SourceValue* advertised = server.flag("cluster.advertise-address");
    const bool advertisesFixedAddress = advertised != nullptr && advertised->known && !advertised->value.empty();
    if (server.kind != ServerKind::Alertmanager || !advertisesFixedAddress || port.port != gossipPortOf(server))
        return;
    if (server.gossipIngressPorts.empty()) {
        server.gossipIngressPorts.push_back(port);
        return;
    }
    server.gossipIngressPorts.front().tcp = server.gossipIngressPorts.front().tcp || port.tcp;
    server.gossipIngressPorts.front().udp = server.gossipIngressPorts.front().udp || port.udp;
}

/// Returns the pods that `service` selects, by workload. Returns std::nullopt if the match is unknown, or if the
/// selector is missing or empty: somebody else then has to supply the endpoints.
std::optional<std::vector<PodGroup>> selectedPods(const ClusterContext& site, const Manifest& service)
{
    auto required = stringMapOf(memberAt(service.root.get(), "spec.selector"));
    if (required.empty())
        required = service.podLabels; // a kustomization fills in the selector
    if (required.empty() || required.contains("pod-template-hash") || required.contains("controller-revision-hash"))
        return std::nullopt;
    std::vector<PodGroup> out;
    for (const PodGroup& pods : site.podGroups) {
        if (!mayBeSameNamespace(pods.nameSpace, service.nameSpace))
            continue;
        const auto replicas = modelPods(pods);
        std::vector<std::size_t> selected;
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            const Tristate isSelected = matchesLabels(required, replicas[i].labels);
            if (isSelected == Tristate::Unknown)
                return std::nullopt;
            if (isSelected == Tristate::Yes)
                selected.push_back(pods.serverIndexes[i]);
        }
        if (!selected.empty())
            out.emplace_back(pods).serverIndexes = std::move(selected);
    }
    return out;
}

/// Publishes a NodePort or LoadBalancer port on all servers of `pods`.
void publishPort(ClusterContext& site, const PodGroup& pods, const PublishedPort& port)
{
    for (const auto index : pods.serverIndexes) {
        site.deployment.servers[index].publishedPorts.push_back(port);
        addGossipPort(site.deployment.servers[index], port);
    }
}

void addServiceFrontend(ClusterContext& site, const Manifest& manifest)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const std::string type = memberText(spec, "type");
    const bool isHeadless = memberText(spec, "clusterIP") == "None";
    const auto backends = selectedPods(site, manifest);
    ServiceFrontend frontend;
    frontend.names = serviceDnsNames(manifest.name, manifest.nameSpace);
    frontend.site = site.cluster.site;
    frontend.routing = isHeadless ? ServiceFrontend::Routing::AddressPerServer : ServiceFrontend::Routing::LoadBalanced;
    frontend.hasSessionAffinity = memberText(spec, "sessionAffinity") == "ClientIP" ? Tristate::Yes : Tristate::No;
    frontend.publishesNotReadyAddresses =
        isTrue(memberOf(spec, "publishNotReadyAddresses")) ? Tristate::Yes : Tristate::No;
    frontend.location = nameLocation(manifest);
    // A chart's Service is only imitated, and may have more ports.
    frontend.areServersKnown = backends && site.cluster.isComplete && manifest.document != nullptr;
    frontend.arePortsKnown = frontend.areServersKnown && !isHeadless && !backends->empty();
    for (const PodGroup& pods : backends.value_or(std::vector<PodGroup>())) {
        for (const auto index : pods.serverIndexes)
            frontend.servers.push_back(site.deployment.servers[index].name);
        for (const auto& port : itemsOf(memberOf(spec, "ports"))) {

            const auto servicePort = numberOf(memberOf(&port, "port"));
            const auto targetPort = resolveTargetPort(site, port, pods);
            if (!targetPort)
                continue;
            if (!servicePort || targetPort == 0) {
                frontend.arePortsKnown = false;
                continue;
            }
            if (!isHeadless)
                frontend.ports[static_cast<std::uint16_t>(*servicePort)] = *targetPort;
            const bool isUdp = memberText(&port, "protocol") == "UDP";
            const int externalPort =
                type == "NodePort" ? numberOf(memberOf(&port, "nodePort")).value_or(0) : *servicePort;
            if (type == "NodePort" || type == "LoadBalancer")
                publishPort(site, pods,
                    {.port = *targetPort,
                        .address = {},
                        .hostPort = static_cast<std::uint16_t>(externalPort),
                        .tcp = !isUdp,
                        .udp = isUdp,
                        .location = locationOf(port, manifest.location.file)});
        }
    }
    // Only StatefulSet pods have DNS names under the Service; those of a Deployment do not.
    if (!frontend.servers.empty())
        for (const auto& name : frontend.names)
            site.deployment.knownDomains.push_back({.name = name, .site = frontend.site, .coversOnlyPodNames = true});
    site.deployment.frontends.push_back(std::move(frontend));
}

const ServiceFrontend* findServiceFrontend(
    const ClusterContext& site, const std::string& service, const std::string& nameSpace)
{
    const auto* manifest = site.cluster.find("Service", nameSpace, service);
    const auto found = std::ranges::find_if(site.deployment.frontends, [&](const ServiceFrontend& frontend) {
        // The Services that prometheus-operator creates have no manifest.
        return frontend.site == site.cluster.site &&
            (manifest != nullptr ? frontend.location == nameLocation(*manifest)
                                 : frontend.names == serviceDnsNames(service, nameSpace));
    });
    return found == site.deployment.frontends.end() ? nullptr : &*found;
}

/// Returns whether the Ingress annotations enable sticky sessions. The controller connects to the pods directly, so the
/// Service's affinity does not apply.
Tristate hasStickySessions(const Manifest& ingress)
{
    for (const auto& [name, value] : stringMapOf(memberAt(ingress.root.get(), "metadata.annotations")))
        if (name.ends_with("/affinity") || name.contains("sticky") || name.ends_with("/upstream-hash-by"))
            return Tristate::Yes;
    return Tristate::No;
}

/// Adds a frontend for one backend of an Ingress. Without a known `host`, it is named after the Ingress.
void addIngressBackend(ClusterContext& site, const Manifest& ingress, const yaml::Node* host, const yaml::Node* backend)
{
    constexpr std::uint16_t http = 80;
    constexpr std::uint16_t https = 443;
    const auto* reference = memberOf(backend, "service");
    const std::string name = reference != nullptr ? memberText(reference, "name") : memberText(backend, "serviceName");
    const ServiceFrontend* service = name.empty() ? nullptr : findServiceFrontend(site, name, ingress.nameSpace);
    if (service == nullptr)
        return;
    const bool hasHost = host != nullptr && !isTemplate(host->scalar);
    const auto port = numberOf(memberAt(reference, "port.number"));
    const auto targetPort = service->ports.find(static_cast<std::uint16_t>(port.value_or(0)));
    ServiceFrontend frontend{.names = {hasHost ? host->scalar : ingress.name + ".ingress"},
        .site = service->site,
        .hasSessionAffinity = hasStickySessions(ingress),
        .servers = service->servers,
        .ports = {},
        .location = hasHost ? locationOf(*host, ingress.location.file) : nameLocation(ingress),
        .isProxy = true};
    if (targetPort != service->ports.end())
        frontend.ports = {{http, targetPort->second}, {https, targetPort->second}};
    site.deployment.frontends.push_back(std::move(frontend));
}

void addIngressFrontends(ClusterContext& site, const Manifest& ingress)
{
    addIngressBackend(site, ingress, nullptr, memberAt(ingress.root.get(), "spec.defaultBackend"));
    for (const auto& rule : itemsOf(memberAt(ingress.root.get(), "spec.rules")))
        for (const auto& path : itemsOf(memberAt(&rule, "http.paths")))
            addIngressBackend(site, ingress, memberOf(&rule, "host"), memberOf(&path, "backend"));
}

} // namespace

void addFrontends(ClusterContext& site)
{
    for (const Manifest& manifest : site.cluster.objects)
        if (manifest.kind == "Service" && manifest.group.empty())
            addServiceFrontend(site, manifest);
    for (const Manifest& manifest : site.cluster.objects)
        if (manifest.kind == "Ingress")
            addIngressFrontends(site, manifest);
}

} // namespace halab::deploy::kubernetes
