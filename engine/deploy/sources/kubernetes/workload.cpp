// Creates the servers of Deployments, StatefulSets, DaemonSets and Pods.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/kubernetes/probes.h"
#include "deploy/sources/kubernetes/site.h"
#include "deploy/sources/kubernetes/volumes.h"
#include "deploy/sources/programs.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr int podsMax = 50; ///< Pods modelled per workload; more would reveal nothing new.

struct Count {
    std::optional<int> replicas; ///< The configured count, or std::nullopt if unknown.
    int pods = 1; ///< The number of pods to model.
    std::vector<Gap> gaps = {};
};

/// Returns the spec of the autoscaler that targets `manifest` and overrides its replica count, or nullptr.
const yaml::Node* autoscalerOf(const Cluster& cluster, const Manifest& manifest)
{
    for (const Manifest& one : cluster.objects) {
        const auto* target = memberAt(one.root.get(), "spec.scaleTargetRef");
        if (target != nullptr && memberText(target, "kind") == manifest.kind &&
            memberText(target, "name") == manifest.writtenName && mayBeSameNamespace(one.nameSpace, manifest.nameSpace))
            return memberOf(one.root.get(), "spec");
    }
    return nullptr;
}

Count countOf(const Cluster& cluster, const Manifest& manifest)
{
    if (manifest.kind == "Pod")
        return {.replicas = 1};
    const auto assumed = [&](int pods, const std::string& why) {
        const Gap gap{.why = Gap::Why::Assumed,
            .aspect = Aspect::Replicas,
            .place = placeOfName(manifest),
            .text = filled(why, {std::to_string(pods)})};
        return Count{.replicas = std::nullopt, .pods = pods, .gaps = {gap}};
    };
    if (manifest.kind == "DaemonSet")
        return assumed(2,
            Words::tr("A DaemonSet has a pod on each node, and the files do not count the nodes. HA Lab assumes %1."));
    if (const auto* scaler = autoscalerOf(cluster, manifest))
        return assumed(std::clamp(numberOf(memberOf(scaler, "minReplicas")).value_or(1), 1, podsMax),
            Words::tr("An autoscaler chooses the number of pods. HA Lab assumes %1."));
    const auto* written = memberAt(manifest.root.get(), "spec.replicas");
    const auto replicas = written == nullptr ? std::optional(1) : numberOf(written);
    const int pods = std::clamp(replicas.value_or(1), 0, podsMax);
    return {.replicas = replicas, .pods = pods, .gaps = gapsOfCount(written, pods, manifest.place.file)};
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

/// Returns the pod's DNS names under its Service. The Service should be headless, but CoreDNS resolves them for any
/// Service.
std::vector<std::string> namesOfPod(
    const Site& site, const Manifest& manifest, const yaml::Node* pod, const PodIdentity& identity)
{
    const bool isNumbered = manifest.kind == "StatefulSet";
    const std::string host = isNumbered ? identity.name : memberText(pod, "hostname");
    const std::string written =
        isNumbered ? memberText(memberOf(manifest.root.get(), "spec"), "serviceName") : memberText(pod, "subdomain");
    if (host.empty() || written.empty() || isTemplate(host) || isTemplate(written))
        return {};
    std::string service = written;
    if (const auto* found = site.cluster.find("Service", manifest.nameSpace, written))
        service = found->name;
    std::vector<std::string> out;
    for (const auto& name : namesOfService(service, manifest.nameSpace))
        out.push_back(host + "." + name);
    return out;
}

/// Returns the server's data directory, or an empty string if it depends on an unknown image or value.
std::string dataPathOf(const Server& server, const Command& command)
{
    const bool isPrometheus = server.kind == Kind::Prometheus;
    const Text* given = server.flag(isPrometheus ? "storage.tsdb.path" : "storage.path");
    const std::string folder = isPrometheus ? "/prometheus" : "/alertmanager";
    if (given != nullptr)
        return given->known ? pathFrom(folder, given->value) : std::string();
    const bool isOfficial =
        server.image.find("prom/") != std::string::npos || server.image.find("/prometheus/") != std::string::npos;
    if (!isOfficial || !command.isKnown)
        return {};
    return command.isOfTheImage ? folder : folder + "/data";
}

void addHostPorts(const yaml::Node& container, bool isOnHostNetwork, const std::string& file, Server& server)
{
    for (const auto& port : itemsOf(memberOf(&container, "ports"))) {
        const auto inside = numberOf(memberOf(&port, "containerPort"));
        const auto outside = isOnHostNetwork ? inside : numberOf(memberOf(&port, "hostPort"));
        if (!inside || !outside)
            continue;
        const bool isUdp = memberText(&port, "protocol") == "UDP";
        server.published.push_back({.port = static_cast<std::uint16_t>(*inside),
            .address = memberText(&port, "hostIP"),
            .outside = static_cast<std::uint16_t>(*outside),
            .tcp = !isUdp,
            .udp = isUdp,
            .place = placeOf(port, file)});
    }
}

Server serverOf(const Site& site, const Manifest& manifest, const yaml::Node& pod, const yaml::Node& container,
    const PodIdentity& identity, const Volumes& volumes)
{
    const std::string& file = manifest.place.file;
    const auto environment = environmentOf(site.cluster, container, identity, file);
    const auto command = commandOf(container, environment, file);
    Server out;
    const Text image = textOf(memberOf(&container, "image"), file);
    out.image = image.value;
    out.kind = kindOf(image.value, command.words);
    out.version = image.known ? versionOfImage(image.value) : std::nullopt;
    out.name = freeServerName(site, identity.name, manifest.nameSpace);
    out.place = placeOfName(manifest);
    out.site = site.cluster.site;
    if (out.kind == Kind::Other)
        return out;
    out.flags = readFlags(command.words);
    out.getsFlags = command.isKnown && startsProgram(command.words);
    // The entrypoint of a custom image may add flags.
    const bool isProgramAlone = out.getsFlags && (command.hasProgram || startsPlainly(image.value));
    out.areFlagsKnown = isProgramAlone && areAllKnown(command.words);
    noteStart(out, command.hasProgram);
    out.environment = environment.variables;
    out.isEnvironmentKnown = environment.isKnown;
    out.machine = memberText(&pod, "nodeName");
    if (out.machine.empty())
        out.machine = memberText(memberOf(&pod, "nodeSelector"), "kubernetes.io/hostname");
    if (isTemplate(out.machine))
        out.machine.clear();
    out.startLimit = startLimitOf(container, file);
    volumes.mount(container, identity, environment, dataPathOf(out, command), out);
    addHostPorts(container, isTrue(memberOf(&pod, "hostNetwork")), file, out);
    return out;
}

/// Adds a uniquely named resource for the workload and returns its index.
std::size_t addResource(Site& site, const Manifest& manifest, Kind kind, const Count& count)
{
    std::string name = manifest.kind + "/" + manifest.name;
    std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    const auto isTaken = [&](const std::string& wanted) {
        return std::ranges::find(site.deployment.resources, wanted, &Resource::name) != site.deployment.resources.end();
    };
    if (isTaken(name))
        name += " in " + (manifest.nameSpace.empty() ? site.cluster.site : manifest.nameSpace);
    for (int i = 2; isTaken(name); ++i)
        name += "-" + std::to_string(i);
    site.deployment.resources.push_back({.name = name,
        .site = site.cluster.site,
        .kind = kind,
        .place = placeOfName(manifest),
        .replicas = count.replicas,
        .isKubernetes = true});
    return site.deployment.resources.size() - 1;
}

void addPods(Site& site, const Manifest& manifest, const yaml::Node& pod, const yaml::Node& container, Kind kind,
    const std::map<std::string, std::string>& labels)
{
    const auto count = kind == Kind::Other ? Count{.replicas = std::nullopt} : countOf(site.cluster, manifest);
    const Volumes volumes(site.cluster, &pod, memberAt(manifest.root.get(), "spec.volumeClaimTemplates"), manifest);
    Pods out{.nameSpace = manifest.nameSpace, .labels = labels, .ports = {}, .spec = &pod, .servers = {}};
    for (const auto& port : itemsOf(memberOf(&container, "ports"))) {
        const int number = numberOf(memberOf(&port, "containerPort")).value_or(0);
        const std::string protocol = memberText(&port, "protocol");
        out.ports.push_back(
            {.protocol = protocol.empty() ? "TCP" : protocol, .name = memberText(&port, "name"), .number = number});
        if (memberOf(&port, "hostPort") != nullptr || isTrue(memberOf(&pod, "hostNetwork")))
            out.hostPorts.push_back(numberOf(memberOf(&port, "hostPort")).value_or(number));
    }
    if (kind != Kind::Other) {
        out.resource = addResource(site, manifest, kind, count);
        out.hasResource = true;
    }
    for (int i = 0; i < count.pods; ++i) {
        const auto identity = identityOf(manifest, i, labels);
        Server server = serverOf(site, manifest, pod, container, identity, volumes);
        server.gaps.insert(server.gaps.end(), count.gaps.begin(), count.gaps.end());
        server.names = namesOfPod(site, manifest, &pod, identity);
        if (isTrue(memberOf(&pod, "hostNetwork")))
            server.names.emplace_back("localhost"); // it shares the network of its machine
        if (out.hasResource)
            server.resource = site.deployment.resources[out.resource].name;
        out.servers.push_back(site.deployment.servers.size());
        site.deployment.servers.push_back(std::move(server));
    }
    site.pods.push_back(std::move(out));
}

} // namespace

std::vector<std::string> namesOfService(const std::string& service, const std::string& nameSpace)
{
    if (nameSpace.empty())
        return {service};
    const std::string full = service + "." + nameSpace;
    return {service, full, full + ".svc", full + ".svc.cluster.local"};
}

std::string freeServerName(const Site& site, const std::string& name, const std::string& nameSpace)
{
    const auto& deployment = site.deployment;
    if (deployment.server(name) == nullptr)
        return name;
    std::string out = nameSpace.empty() ? name : name + "." + nameSpace;
    if (deployment.server(out) != nullptr)
        out += " (" + site.cluster.site.substr(site.cluster.site.find(':') + 1) + ")";
    for (int i = 2; deployment.server(out) != nullptr; ++i)
        out = name + " (" + std::to_string(i) + ")";
    return out;
}

std::uint16_t portForPeers(const Server& server)
{
    constexpr std::uint16_t usual = 9094;
    const Text* address = server.flag("cluster.listen-address");
    if (address == nullptr)
        return usual;
    const std::string_view digits = std::string_view(address->value).substr(address->value.rfind(':') + 1);
    std::uint16_t port = usual;
    std::from_chars(digits.data(), digits.data() + digits.size(), port);
    return port;
}

std::vector<Gap> gapsOfCount(const yaml::Node* written, int shown, const std::string& file)
{
    const auto number = numberOf(written);
    if (written == nullptr || (number && *number <= shown))
        return {};
    return {{.why = number ? Gap::Why::CutOff : Gap::Why::Assumed,
        .aspect = number ? Aspect::Other : Aspect::Replicas,
        .place = placeOf(*written, file),
        .text = number
            ? filled(Words::tr("Of these %1 replicas HA Lab looks at %2."),
                  {std::to_string(*number), std::to_string(shown)})
            : filled(Words::tr("The files do not give this number. HA Lab assumes %1."), {std::to_string(shown)})}};
}

Place placeOfName(const Manifest& manifest)
{
    const auto* name = memberAt(manifest.root.get(), "metadata.name");
    return name != nullptr ? placeOf(*name, manifest.place.file) : manifest.place;
}

void addWorkload(Site& site, const Manifest& manifest)
{
    constexpr std::array<std::string_view, 4> kinds{"Deployment", "StatefulSet", "DaemonSet", "Pod"};
    if (std::ranges::find(kinds, manifest.kind) == kinds.end())
        return;
    const bool isPod = manifest.kind == "Pod";
    const auto* pod = memberAt(manifest.root.get(), isPod ? "spec" : "spec.template.spec");
    auto labels = isPod ? manifest.labels : textsOf(memberAt(manifest.root.get(), "spec.template.metadata.labels"));
    labels.insert(manifest.podLabels.begin(), manifest.podLabels.end());
    const auto& containers = itemsOf(memberOf(pod, "containers"));
    bool isOurs = false;
    for (const auto& container : containers) {
        const auto command = commandOf(container, {}, manifest.place.file);
        const Kind kind = kindOf(memberText(&container, "image"), command.words);
        if (kind == Kind::Other)
            continue;
        addPods(site, manifest, *pod, container, kind, labels);
        isOurs = true;
    }
    if (!isOurs && !containers.empty())
        addPods(site, manifest, *pod, containers.front(), Kind::Other, labels);
}

} // namespace halab::deploy::kubernetes
