// Creates the servers of Deployments, StatefulSets, DaemonSets and Pods.

#include "base/ascii.h"
#include "base/i18n.h"
#include "deploy/fields/tables.h"
#include "deploy/paths.h"
#include "deploy/sources/kubernetes/cluster_context.h"
#include "deploy/sources/kubernetes/model.h"
#include "deploy/sources/kubernetes/probes.h"
#include "deploy/sources/kubernetes/volumes.h"
#include "deploy/sources/programs.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr int podsMax = 50; ///< Pods modelled per workload; more would reveal nothing new.

struct ReplicaCount {
    std::optional<int> replicas; ///< The configured count, or std::nullopt if unknown.
    int pods = 1; ///< The number of pods to model.
    std::vector<Gap> gaps = {};
};

/// Returns the spec of the autoscaler for `manifest`, or nullptr if there is none. An autoscaler overrides the
/// manifest's replica count.
const yaml::Node* autoscalerOf(const ManifestCluster& cluster, const Manifest& manifest)
{
    for (const Manifest& candidate : cluster.objects) {
        const auto* target = memberAt(candidate.root.get(), "spec.scaleTargetRef");
        if (target != nullptr && memberText(target, "kind") == manifest.kind &&
            memberText(target, "name") == manifest.originalName &&
            mayBeSameNamespace(candidate.nameSpace, manifest.nameSpace))
            return memberOf(candidate.root.get(), "spec");
    }
    return nullptr;
}

ReplicaCount readReplicaCount(const ManifestCluster& cluster, const Manifest& manifest)
{
    if (manifest.kind == "Pod")
        return {.replicas = 1};
    const auto assumed = [&](int pods, const std::string& message) {
        const Gap gap{.reason = Gap::Reason::Assumed,
            .aspect = ServerAspect::Replicas,
            .location = nameLocation(manifest),
            .text = formatText(message, {std::to_string(pods)})};
        return ReplicaCount{.replicas = std::nullopt, .pods = pods, .gaps = {gap}};
    };
    if (manifest.kind == "DaemonSet")
        return assumed(2,
            I18n::tr("A DaemonSet has a pod on each node, and the files do not count the nodes. HA Lab assumes %1."));
    if (const auto* scaler = autoscalerOf(cluster, manifest))
        return assumed(std::clamp(numberOf(memberOf(scaler, "minReplicas")).value_or(1), 1, podsMax),
            I18n::tr("An autoscaler chooses the number of pods. HA Lab assumes %1."));
    const auto* replicasNode = memberAt(manifest.root.get(), "spec.replicas");
    const auto replicas = replicasNode == nullptr ? std::optional(1) : numberOf(replicasNode);
    const int pods = std::clamp(replicas.value_or(1), 0, podsMax);
    return {.replicas = replicas, .pods = pods, .gaps = replicaCountGaps(replicasNode, pods, manifest.location.file)};
}

/// Returns the identity of the pod at `index`. StatefulSet pods have ordinals. Other pods get random names at run time,
/// so here they get made-up unique names.
PodIdentity identityOf(const Manifest& manifest, int index, const std::map<std::string, std::string>& labels)
{
    PodIdentity out{.name = manifest.name, .nameSpace = manifest.nameSpace, .index = std::nullopt, .labels = labels};
    if (manifest.kind == "StatefulSet") {
        out.index = numberOf(memberAt(manifest.root.get(), "spec.ordinals.start")).value_or(0) + index;
        out.name += "-" + std::to_string(*out.index);
    } else if (manifest.kind != "Pod") {
        out.name += "-pod-" + std::to_string(index + 1);
    }
    return out;
}

/// Returns the pod's DNS names under its Service. The Service is not required to be headless, because CoreDNS resolves
/// pod names for any Service.
std::vector<std::string> podDnsNames(
    const ClusterContext& site, const Manifest& manifest, const yaml::Node* pod, const PodIdentity& identity)
{
    const bool isStatefulSet = manifest.kind == "StatefulSet";
    const std::string host = isStatefulSet ? identity.name : memberText(pod, "hostname");
    const std::string subdomain =
        isStatefulSet ? memberText(memberOf(manifest.root.get(), "spec"), "serviceName") : memberText(pod, "subdomain");
    if (host.empty() || subdomain.empty() || isTemplate(host) || isTemplate(subdomain))
        return {};
    std::string service = subdomain;
    if (const auto* found = site.cluster.find("Service", manifest.nameSpace, subdomain))
        service = found->name;
    std::vector<std::string> out;
    for (const auto& name : serviceDnsNames(service, manifest.nameSpace))
        out.push_back(host + "." + name);
    return out;
}

/// Returns the server's data directory, or an empty string if it depends on an unknown image or value.
std::string dataPathOf(const DeployedServer& server, const ContainerCommand& command)
{
    const bool isPrometheus = server.kind == ServerKind::Prometheus;
    const SourceValue* pathFlag = server.flag(isPrometheus ? "storage.tsdb.path" : "storage.path");
    const std::string folder = isPrometheus ? "/prometheus" : "/alertmanager";
    if (pathFlag != nullptr)
        return pathFlag->known ? resolvePath(folder, pathFlag->value) : std::string();
    const bool isOfficial = server.image.contains("prom/") || server.image.contains("/prometheus/");
    if (!isOfficial || !command.isKnown)
        return {};
    return command.usesImageDefaults ? folder : folder + "/data";
}

void addHostPorts(const yaml::Node& container, bool isOnHostNetwork, const std::string& file, DeployedServer& server)
{
    for (const auto& port : itemsOf(memberOf(&container, "ports"))) {
        const auto containerPort = numberOf(memberOf(&port, "containerPort"));
        const auto hostPort = isOnHostNetwork ? containerPort : numberOf(memberOf(&port, "hostPort"));
        if (!containerPort || !hostPort)
            continue;
        const bool isUdp = memberText(&port, "protocol") == "UDP";
        server.publishedPorts.push_back({.port = static_cast<std::uint16_t>(*containerPort),
            .address = memberText(&port, "hostIP"),
            .hostPort = static_cast<std::uint16_t>(*hostPort),
            .tcp = !isUdp,
            .udp = isUdp,
            .location = locationOf(port, file)});
    }
}

/// Records all that the workload sets for the server in `container`, apart from its image, flags and variables.
PlatformSettings readWorkloadPlatform(const Manifest& manifest, const yaml::Node& pod, const yaml::Node& container)
{
    PlatformSettings out;
    out.readKubernetesResources(container);
    if (manifest.unreadValues) { // the rest of the workload only imitates the chart
        out.readOthers(*manifest.unreadValues, {}, "chart value ");
        return out;
    }
    out.readOthers(pod, "containers");
    out.readOthers(container, "name image command args env resources", "container.");
    for (const auto& sidecar : itemsOf(memberOf(&pod, "containers")))
        if (&sidecar != &container)
            out.others["container " + memberText(&sidecar, "name")] = canonicalYaml(sidecar);
    const yaml::Node* spec = memberOf(manifest.root.get(), "spec");
    if (spec != nullptr && spec != &pod)
        out.readOthers(*spec, "replicas selector template", manifest.kind + ".");
    if (const yaml::Node* metadata = memberAt(spec, "template.metadata"))
        out.readOthers(*metadata, "name", "pod.");
    return out;
}

std::vector<SourceDocument> readPodFiles(const ClusterContext& site, const Manifest& manifest, const yaml::Node& pod)
{
    std::vector<SourceDocument> out;
    for (const yaml::Node& volume : itemsOf(memberOf(&pod, "volumes")))
        for (const auto& [kind, path] : {std::pair{"ConfigMap", "configMap.name"}, {"Secret", "secret.secretName"}})
            if (const auto* name = memberAt(&volume, path))
                if (const Manifest* source = site.cluster.find(kind, manifest.nameSpace, name->scalar))
                    for (auto& [key, document] : filesOf(*source))
                        out.push_back(std::move(document));
    return out;
}

/// Returns a gap if the workload's selector does not match its own pods, which the API server refuses.
std::vector<Gap> findSelectorMismatch(const Manifest& manifest)
{
    const auto* required = memberAt(manifest.root.get(), "spec.selector.matchLabels");
    auto labels = stringMapOf(memberAt(manifest.root.get(), "spec.template.metadata.labels"));
    labels.insert(manifest.podLabels.begin(), manifest.podLabels.end());
    if (required == nullptr || matchesLabels(stringMapOf(required), labels) != Tristate::No)
        return {};
    return {{.location = locationOf(*required, manifest.location.file),
        .text = formatText(
            I18n::tr("Kubernetes refuses the %1 %2, because its selector does not match the labels of its pods."),
            {manifest.kind, manifest.name}),
        .impact = AlertingImpact::Delivery}};
}

void addUnmodelledFieldGaps(
    const Manifest& manifest, const yaml::Node& pod, const yaml::Node& container, DeployedServer& server)
{
    if (manifest.unreadValues) // the fields have been accounted for as the values of a chart
        return;
    const std::string& file = manifest.location.file;
    const auto* workload = manifest.kind == "Pod" ? nullptr : memberOf(manifest.root.get(), "spec");
    for (const auto& gaps : {fields::workloadSpec().findGaps(workload, file), fields::podSpec().findGaps(&pod, file),
             fields::serverContainer().findGaps(&container, file), findStrayProbes(container, file, server),
             findSelectorMismatch(manifest), findUnverifiableUser(&pod, &container, server.image, file)})
        server.gaps.append_range(gaps);
}

DeployedServer makePodServer(const ClusterContext& site, const Manifest& manifest, const yaml::Node& pod,
    const yaml::Node& container, const PodIdentity& identity, const PodVolumes& volumes)
{
    const std::string& file = manifest.location.file;
    const auto environment = environmentOf(site.cluster, container, identity, file);
    const auto command = commandOf(container, environment, file);
    DeployedServer out;
    const SourceValue image = scalarOf(memberOf(&container, "image"), file);
    out.image = image.value;
    out.kind = detectServerKind(image.value, command.words);
    out.version = image.known ? versionOfImage(image.value) : std::nullopt;
    setUniqueName(out, site, identity.name, manifest.nameSpace);
    out.location = nameLocation(manifest);
    out.site = site.cluster.site;
    out.flags = readFlags(command.words);
    out.mayHaveSidecars = manifest.unreadValues || itemsOf(memberOf(&pod, "containers")).size() > 1 ||
        !itemsOf(memberOf(&pod, "initContainers")).empty();
    if (out.kind == ServerKind::Other)
        return out;
    out.platform = readWorkloadPlatform(manifest, pod, container);
    out.receivesFlagsDirectly = command.isKnown && startsServerDirectly(command.words);
    // The entrypoint of a custom image may add flags.
    const bool runsProgramDirectly =
        out.receivesFlagsDirectly && (command.hasEntrypoint || hasDirectEntrypoint(image.value));
    out.isMainProcess = runsProgramDirectly && beginsWithServer(command.words) &&
        memberText(&pod, "shareProcessNamespace") != "true" && memberText(&pod, "hostPID") != "true";
    out.areFlagsKnown = runsProgramDirectly && areAllFlagsKnown(command.words);
    addStartupGaps(out, command.hasEntrypoint);
    out.environment = environment.variables;
    out.isEnvironmentKnown = environment.isKnown;
    out.machine = memberText(&pod, "nodeName");
    if (out.machine.empty())
        out.machine = memberText(memberOf(&pod, "nodeSelector"), "kubernetes.io/hostname");
    if (isTemplate(out.machine))
        out.machine.clear();
    out.startupDeadline = startLimitOf(container, file);
    volumes.mount(container, identity, environment, dataPathOf(out, command), out);
    addUnmodelledFieldGaps(manifest, pod, container, out);
    out.podFiles = readPodFiles(site, manifest, pod);
    addHostPorts(container, isTrue(memberOf(&pod, "hostNetwork")), file, out);
    return out;
}

/// Adds a uniquely named WorkloadResource for the Kubernetes workload `manifest` to the deployment. Returns its index
/// in Deployment::resources.
std::size_t addResource(ClusterContext& site, const Manifest& manifest, ServerKind kind, const ReplicaCount& count)
{
    std::string name = lowerAscii(manifest.kind + "/" + manifest.name);
    const auto isTaken = [&](const std::string& candidate) {
        return std::ranges::contains(site.deployment.resources, candidate, &WorkloadResource::name);
    };
    if (isTaken(name))
        name += " in " + (manifest.nameSpace.empty() ? site.cluster.site : manifest.nameSpace);
    for (int i = 2; isTaken(name); ++i)
        name += "-" + std::to_string(i);
    site.deployment.resources.push_back({.name = name,
        .site = site.cluster.site,
        .kind = kind,
        .location = nameLocation(manifest),
        .replicas = count.replicas,
        .isKubernetes = true});
    return site.deployment.resources.size() - 1;
}

void addPods(ClusterContext& site, const Manifest& manifest, const yaml::Node& pod, const yaml::Node& container,
    ServerKind kind, const std::map<std::string, std::string>& labels)
{
    const auto count =
        kind == ServerKind::Other ? ReplicaCount{.replicas = std::nullopt} : readReplicaCount(site.cluster, manifest);
    const PodVolumes volumes(site.cluster, &pod, memberAt(manifest.root.get(), "spec.volumeClaimTemplates"), manifest);
    PodGroup out{.nameSpace = manifest.nameSpace, .labels = labels, .ports = {}, .spec = &pod, .serverIndexes = {}};
    out.manifest = &manifest;
    out.container = memberText(&container, "name");
    for (const auto& port : itemsOf(memberOf(&container, "ports"))) {
        const int number = numberOf(memberOf(&port, "containerPort")).value_or(0);
        const std::string protocol = memberText(&port, "protocol");
        out.ports.push_back(
            {.protocol = protocol.empty() ? "TCP" : protocol, .name = memberText(&port, "name"), .number = number});
        if (memberOf(&port, "hostPort") != nullptr || isTrue(memberOf(&pod, "hostNetwork")))
            out.hostPorts.push_back(numberOf(memberOf(&port, "hostPort")).value_or(number));
    }
    if (kind != ServerKind::Other) {
        out.resourceIndex = addResource(site, manifest, kind, count);
        out.hasResource = true;
    }
    for (int i = 0; i < count.pods; ++i) {
        auto identity = identityOf(manifest, i, labels);
        const auto& ownLabels = out.ownLabels.emplace_back(
            identity.index ? statefulPodLabels(identity.name, *identity.index) : std::map<std::string, std::string>());
        identity.labels.insert(ownLabels.begin(), ownLabels.end());
        DeployedServer server = makePodServer(site, manifest, pod, container, identity, volumes);
        server.gaps.append_range(count.gaps);
        server.names = podDnsNames(site, manifest, &pod, identity);
        server.syntax = syntaxOf(manifest);
        server.subchartKey = manifest.subchartKey;
        if (isTrue(memberOf(&pod, "hostNetwork")))
            server.names.emplace_back("localhost"); // it shares the network of its machine
        if (out.hasResource)
            server.resource = site.deployment.resources[out.resourceIndex].name;
        out.serverIndexes.push_back(site.deployment.servers.size());
        site.deployment.servers.push_back(std::move(server));
    }
    site.podGroups.push_back(std::move(out));
}

} // namespace

std::vector<std::string> serviceDnsNames(const std::string& service, const std::string& nameSpace)
{
    if (nameSpace.empty())
        return {service};
    const std::string full = service + "." + nameSpace;
    return {service, full, full + ".svc", full + ".svc.cluster.local"};
}

void setUniqueName(
    DeployedServer& server, const ClusterContext& site, const std::string& name, const std::string& nameSpace)
{
    const auto isTaken = [&] { return site.deployment.server(server.name) != nullptr; };
    server.name = name;
    server.unqualifiedName.clear();
    if (isTaken() && !nameSpace.empty())
        server.name += "." + nameSpace;
    if (isTaken())
        server.qualifyName(" (" + site.cluster.site.substr(site.cluster.site.find(':') + 1) + ")");
    for (int i = 2; isTaken(); ++i) {
        server.name = server.unqualifiedName = name;
        server.qualifyName(" (" + std::to_string(i) + ")");
    }
}

std::uint16_t gossipPortOf(const DeployedServer& server)
{
    constexpr std::uint16_t defaultPort = 9094;
    const SourceValue* address = server.flag("cluster.listen-address");
    if (address == nullptr)
        return defaultPort;
    const std::string_view digits = std::string_view(address->value).substr(address->value.rfind(':') + 1);
    std::uint16_t port = defaultPort;
    std::from_chars(digits.data(), digits.data() + digits.size(), port);
    return port;
}

std::vector<Gap> replicaCountGaps(const yaml::Node* countNode, int modelledCount, const std::string& file)
{
    const auto number = numberOf(countNode);
    if (countNode == nullptr || (number && *number <= modelledCount))
        return {};
    return {{.reason = number ? Gap::Reason::Truncated : Gap::Reason::Assumed,
        .aspect = number ? ServerAspect::Other : ServerAspect::Replicas,
        .location = locationOf(*countNode, file),
        .text = number ? formatText(I18n::tr("Of these %1 replicas HA Lab looks at %2."),
                             {std::to_string(*number), std::to_string(modelledCount)})
                       : formatText(I18n::tr("The files do not give this number. HA Lab assumes %1."),
                             {std::to_string(modelledCount)})}};
}

SourceLocation nameLocation(const Manifest& manifest)
{
    const auto* name = memberAt(manifest.root.get(), "metadata.name");
    return name != nullptr ? locationOf(*name, manifest.location.file) : manifest.location;
}

void addWorkload(ClusterContext& site, const Manifest& manifest)
{
    constexpr std::array<std::string_view, 4> kinds{"Deployment", "StatefulSet", "DaemonSet", "Pod"};
    if (!std::ranges::contains(kinds, manifest.kind))
        return;
    const bool isPod = manifest.kind == "Pod";
    const auto* pod = memberAt(manifest.root.get(), isPod ? "spec" : "spec.template.spec");
    auto labels = isPod ? manifest.labels : stringMapOf(memberAt(manifest.root.get(), "spec.template.metadata.labels"));
    labels.insert(manifest.podLabels.begin(), manifest.podLabels.end());
    const auto& containers = itemsOf(memberOf(pod, "containers"));
    bool hasServer = false;
    for (const auto& container : containers) {
        const auto command = commandOf(container, {}, manifest.location.file);
        const ServerKind kind = detectServerKind(memberText(&container, "image"), command.words);
        if (kind == ServerKind::Other)
            continue;
        addPods(site, manifest, *pod, container, kind, labels);
        hasServer = true;
    }
    if (!hasServer && !containers.empty())
        addPods(site, manifest, *pod, containers.front(), ServerKind::Other, labels);
}

} // namespace halab::deploy::kubernetes
