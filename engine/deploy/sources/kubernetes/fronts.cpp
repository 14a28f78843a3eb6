// Converts Services and Ingresses to frontends of the deployment.

#include "deploy/sources/kubernetes/site.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Resolves a port number or a named container port. Returns 0 if it is unknown.
std::uint16_t portOf(const yaml::Node* port, const Pods& pods)
{
    if (const auto number = numberOf(port))
        return static_cast<std::uint16_t>(*number);
    return pods.portNamed(port);
}

/// Records `port` as a gossip path if `server` is an Alertmanager with a fixed advertise address. Its peers then
/// connect through the Service, for both TCP and UDP.
void openToPeers(Server& server, const Published& port)
{
    const Text* advertised = server.flag("cluster.advertise-address");
    const bool isOutside = advertised != nullptr && advertised->known && !advertised->value.empty();
    if (server.kind != Kind::Alertmanager || !isOutside || port.port != portForPeers(server))
        return;
    if (server.gossipWays.empty()) {
        server.gossipWays.push_back(port);
        return;
    }
    server.gossipWays.front().tcp = server.gossipWays.front().tcp || port.tcp;
    server.gossipWays.front().udp = server.gossipWays.front().udp || port.udp;
}

/// Returns the pod groups that `service` selects, or std::nullopt if it has no selector or the match is unknown.
std::optional<std::vector<const Pods*>> podsBehind(const Site& site, const Manifest& service)
{
    const auto* selector = memberAt(service.root.get(), "spec.selector");
    if (selector == nullptr)
        return std::nullopt;
    std::vector<const Pods*> out;
    const auto wanted = textsOf(selector);
    for (const Pods& pods : site.pods) {
        if (!mayBeSameNamespace(pods.nameSpace, service.nameSpace))
            continue;
        const Answer isSelected = selectsAll(wanted, pods.labels);
        if (isSelected == Answer::Unknown)
            return std::nullopt;
        if (isSelected == Answer::Yes)
            out.push_back(&pods);
    }
    return out;
}

/// Publishes a NodePort or LoadBalancer port on all servers of `pods`.
void publish(Site& site, const Pods& pods, const Published& port)
{
    for (const auto index : pods.servers) {
        site.deployment.servers[index].published.push_back(port);
        openToPeers(site.deployment.servers[index], port);
    }
}

void addService(Site& site, const Manifest& manifest)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const std::string type = memberText(spec, "type");
    const bool isHeadless = memberText(spec, "clusterIP") == "None";
    const auto behind = podsBehind(site, manifest);
    Front front;
    front.names = namesOfService(manifest.name, manifest.nameSpace);
    front.site = site.cluster.site;
    front.leads = isHeadless ? Front::Leads::ToEach : Front::Leads::ToAnyOne;
    front.keepsToOne = memberText(spec, "sessionAffinity") == "ClientIP" ? Answer::Yes : Answer::No;
    front.namesTheUnready = isTrue(memberOf(spec, "publishNotReadyAddresses")) ? Answer::Yes : Answer::No;
    front.place = placeOfName(manifest);
    for (const Pods* pods : behind.value_or(std::vector<const Pods*>{})) {
        for (const auto index : pods->servers)
            front.servers.push_back(site.deployment.servers[index].name);
        for (const auto& port : itemsOf(memberOf(spec, "ports"))) {
            const auto* target = memberOf(&port, "targetPort");
            const auto own = numberOf(memberOf(&port, "port"));
            const auto inside = portOf(target != nullptr ? target : memberOf(&port, "port"), *pods);
            if (!own || inside == 0)
                continue;
            if (!isHeadless)
                front.ports[static_cast<std::uint16_t>(*own)] = inside;
            const bool isUdp = memberText(&port, "protocol") == "UDP";
            const int outside = type == "NodePort" ? numberOf(memberOf(&port, "nodePort")).value_or(0) : *own;
            if (type == "NodePort" || type == "LoadBalancer")
                publish(site, *pods,
                    {.port = inside,
                        .address = {},
                        .outside = static_cast<std::uint16_t>(outside),
                        .tcp = !isUdp,
                        .udp = isUdp,
                        .place = placeOf(port, manifest.place.file)});
        }
    }
    // Only StatefulSet pods have DNS names under the Service; those of a Deployment do not.
    if (!front.servers.empty())
        for (const auto& name : front.names)
            site.deployment.domains.push_back({.name = name, .site = front.site, .isOfPods = true});
    site.deployment.fronts.push_back(std::move(front));
}

const Front* frontOf(const Site& site, const std::string& service, const std::string& nameSpace)
{
    const auto* manifest = site.cluster.find("Service", nameSpace, service);
    if (manifest == nullptr)
        return nullptr;
    const auto found = std::ranges::find_if(site.deployment.fronts,
        [&](const Front& front) { return front.site == site.cluster.site && front.place == placeOfName(*manifest); });
    return found == site.deployment.fronts.end() ? nullptr : &*found;
}

/// Returns whether the Ingress annotations enable sticky sessions. The controller connects to the pods directly, so the
/// Service's affinity does not apply.
Answer keepsToOne(const Manifest& ingress)
{
    for (const auto& [name, value] : textsOf(memberAt(ingress.root.get(), "metadata.annotations")))
        if (name.ends_with("/affinity") || name.find("sticky") != std::string::npos ||
            name.ends_with("/upstream-hash-by"))
            return Answer::Yes;
    return Answer::No;
}

void addIngress(Site& site, const Manifest& manifest)
{
    constexpr std::uint16_t http = 80;
    constexpr std::uint16_t https = 443;
    for (const auto& rule : itemsOf(memberAt(manifest.root.get(), "spec.rules"))) {
        const auto* host = memberOf(&rule, "host");
        if (host == nullptr || isTemplate(host->scalar))
            continue;
        for (const auto& path : itemsOf(memberAt(&rule, "http.paths"))) {
            const auto* service = memberAt(&path, "backend.service");
            const std::string name = service != nullptr ? memberText(service, "name")
                                                        : memberText(memberOf(&path, "backend"), "serviceName");
            const Front* behind = frontOf(site, name, manifest.nameSpace);
            if (behind == nullptr)
                continue;
            const auto port = numberOf(memberAt(service, "port.number"));
            const auto inside = behind->ports.find(static_cast<std::uint16_t>(port.value_or(0)));
            Front front{.names = {host->scalar},
                .site = behind->site,
                .keepsToOne = keepsToOne(manifest),
                .servers = behind->servers,
                .ports = {},
                .place = placeOf(*host, manifest.place.file)};
            if (inside != behind->ports.end())
                front.ports = {{http, inside->second}, {https, inside->second}};
            site.deployment.fronts.push_back(std::move(front));
        }
    }
}

} // namespace

void addFronts(Site& site)
{
    for (const Manifest& manifest : site.cluster.objects)
        if (manifest.kind == "Service" && manifest.group.empty())
            addService(site, manifest);
    for (const Manifest& manifest : site.cluster.objects)
        if (manifest.kind == "Ingress")
            addIngress(site, manifest);
}

} // namespace halab::deploy::kubernetes
