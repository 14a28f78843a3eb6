// Creates the servers that prometheus-operator runs for Prometheus and Alertmanager resources.

#include "base/durations.h"
#include "base/words.h"
#include "deploy/sources/kubernetes/operator.h"
#include "deploy/sources/kubernetes/probes.h"
#include "deploy/sources/kubernetes/volumes.h"
#include "deploy/sources/programs.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr int operatedPodsMax = 50; ///< Maximum number of pods modelled per resource.
constexpr std::uint16_t webOfPrometheus = 9090;
constexpr std::uint16_t webOfAlertmanager = 9093;
constexpr std::uint16_t gossip = 9094;

/// Appends flags to a server, from fixed values or from fields of the resource's spec.
class Flags {
public:
    Flags(const yaml::Node* spec, Place place, Server& server)
        : m_spec(spec)
        , m_place(std::move(place))
        , m_server(server)
    {
    }

    void add(std::string name, std::string value, bool known = true)
    {
        m_server.flags.push_back({.name = std::move(name),
            .value = {.value = std::move(value), .place = m_place, .known = known, .from = Origin::Default}});
    }

    /// Adds a flag with the value of the spec's `field`, or else with `defaultValue` unless that is empty.
    void take(std::string name, std::string_view field, const std::string& otherwise = {})
    {
        const auto* value = memberOf(m_spec, field);
        if (value != nullptr)
            m_server.flags.push_back({.name = std::move(name), .value = textOf(value, m_place.file)});
        else if (!otherwise.empty())
            add(std::move(name), otherwise);
    }

    void takeOthers()
    {
        for (const auto& one : itemsOf(memberOf(m_spec, "additionalArgs")))
            m_server.flags.push_back(
                {.name = memberText(&one, "name"), .value = textOf(memberOf(&one, "value"), m_place.file)});
    }

private:
    const yaml::Node* m_spec;
    Place m_place;
    Server& m_server;
};

std::optional<int> replicasOf(const yaml::Node* spec)
{
    const auto* replicas = memberOf(spec, "replicas");
    return replicas == nullptr ? std::optional(1) : numberOf(replicas);
}

Storage storageOf(const Site& site, const yaml::Node* spec, const std::string& pod, const Place& place)
{
    const auto* storage = memberOf(spec, "storage");
    Storage out;
    if (const auto* claim = memberOf(storage, "volumeClaimTemplate")) {
        out = Volumes::ownClaim(site.cluster, *claim, pod, placeOf(*storage, place.file));
    } else {
        out.identity = site.cluster.site + "/pod:" + pod;
        out.outlivesServer =
            storage != nullptr && storage->kind == yaml::Node::Kind::Scalar ? Answer::Unknown : Answer::No;
        out.isNetworkFileSystem = Answer::No;
        out.place = storage != nullptr ? placeOf(*storage, place.file) : place;
    }
    return out;
}

std::string nameAndSpace(const Manifest& manifest)
{
    return manifest.nameSpace.empty() ? manifest.name : manifest.nameSpace + "/" + manifest.name;
}

void setFlags(const Manifest& manifest, const std::string& service, Server& server)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    Flags flags(spec, placeOfName(manifest), server);
    flags.take("web.external-url", "externalUrl");
    flags.take("web.route-prefix", "routePrefix", "/");
    flags.add("web.config.file",
        "/etc/" + std::string(server.kind == Kind::Prometheus ? "prometheus" : "alertmanager") +
            "/web_config/web-config.yaml");
    if (server.kind == Kind::Prometheus) {
        flags.add("storage.tsdb.path", "/prometheus");
        flags.take("storage.tsdb.retention.time", "retention", memberOf(spec, "retentionSize") == nullptr ? "24h" : "");
        flags.take("storage.tsdb.retention.size", "retentionSize");
        flags.add("web.enable-lifecycle", "");
        for (const auto& feature : itemsOf(memberOf(spec, "enableFeatures")))
            server.flags.push_back({.name = "enable-feature", .value = textOf(&feature, manifest.place.file)});
        if (isTrue(memberOf(spec, "enableAdminAPI")))
            flags.add("web.enable-admin-api", "");
        flags.takeOthers();
        return;
    }
    flags.add("config.file", "/etc/alertmanager/config_out/alertmanager.env.yaml");
    flags.add("storage.path", "/alertmanager");
    flags.take("data.retention", "retention", "120h");
    const auto replicas = replicasOf(spec);
    server.areFlagsKnown = replicas.has_value();
    if (replicas == 1 && !isTrue(memberOf(spec, "forceEnableClusterMode"))) {
        flags.add("cluster.listen-address", "");
    } else {
        flags.add("cluster.listen-address", "[$(POD_IP)]:9094", false);
        flags.take("cluster.advertise-address", "clusterAdvertiseAddress");
        for (int i = 0; i < std::min(replicas.value_or(0), operatedPodsMax); ++i)
            flags.add(
                "cluster.peer", "alertmanager-" + manifest.name + "-" + std::to_string(i) + "." + service + ":9094");
    }
    for (const auto& peer : itemsOf(memberOf(spec, "additionalPeers")))
        server.flags.push_back({.name = "cluster.peer", .value = textOf(&peer, manifest.place.file)});
    flags.take("cluster.label", "clusterLabel", nameAndSpace(manifest));
    flags.take("cluster.peer-timeout", "clusterPeerTimeout");
    flags.take("cluster.gossip-interval", "clusterGossipInterval");
    flags.take("cluster.pushpull-interval", "clusterPushpullInterval");
    flags.add("cluster.reconnect-timeout", "5m");
    if (server.version >= Version{.minor = 30}) {
        flags.add("cluster.peer-name", server.environment["POD_NAME"].value);
        if (const auto* ready = memberOf(spec, "minReadySeconds")) {
            flags.take("dispatch.start-delay", "minReadySeconds");
            server.flags.back().value.value += "s";
            server.flags.back().value.known = numberOf(ready).has_value();
        }
    }
    flags.takeOthers();
    server.knowsItsAddress = Answer::Yes;
}

/// Returns the name of the headless Service that governs the resource's pods.
std::string serviceFor(const Manifest& manifest, Kind kind)
{
    const std::string own = memberText(memberOf(manifest.root.get(), "spec"), "serviceName");
    return !own.empty() ? own : kind == Kind::Prometheus ? "prometheus-operated" : "alertmanager-operated";
}

/// Adds `server` to the frontend of the headless `service`, creating the frontend if needed.
void addToFront(Site& site, const Manifest& manifest, const std::string& service, const std::string& server)
{
    const auto names = namesOfService(service, manifest.nameSpace);
    auto& fronts = site.deployment.fronts;
    auto front = std::ranges::find_if(
        fronts, [&](const Front& one) { return one.site == site.cluster.site && one.names == names; });
    if (front == fronts.end()) {
        fronts.push_back({.names = names,
            .site = site.cluster.site,
            .leads = Front::Leads::ToEach,
            .namesTheUnready = Answer::Yes,
            .servers = {},
            .ports = {},
            .place = placeOfName(manifest)});
        front = fronts.end() - 1;
        for (const auto& name : names)
            site.deployment.domains.push_back({.name = name, .site = site.cluster.site, .isOfPods = true});
    }
    front->servers.push_back(server);
}

/// Adds gaps for a missing namespace, and for fields that affect the pods but are not supported.
void notePassedOver(const Manifest& manifest, const std::string& program, Server& server)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto note = [&](const yaml::Node* node, Aspect aspect, const std::string& text) {
        if (node != nullptr)
            server.gaps.push_back({.why = Gap::Why::PassedOver,
                .aspect = aspect,
                .place = placeOf(*node, manifest.place.file),
                .text = text});
    };
    if (manifest.nameSpace.empty())
        server.gaps.push_back({.why = Gap::Why::Unknown,
            .place = {.file = manifest.place.file},
            .text = Words::tr(
                "No file names the namespace. It is missing from the labels and names that the operator makes.")});
    for (const auto& container : itemsOf(memberOf(spec, "containers")))
        if (memberText(&container, "name") == program)
            for (const auto* key : {"args", "command", "image"})
                note(memberOf(&container, key), Aspect::Flags,
                    Words::tr("HA Lab does not apply this change to the operator's container."));
    for (const std::string key : {"listenLocal", "paused"})
        if (isTrue(memberOf(spec, key)))
            note(memberOf(spec, key), Aspect::Other, filled(Words::tr("HA Lab does not apply %1."), {key}));
    note(memberOf(spec, "additionalAlertManagerConfigs"), Aspect::Other,
        Words::tr("HA Lab does not read the Alertmanagers in additionalAlertManagerConfigs."));
    note(memberAt(spec, "alertmanagerConfiguration.templates"), Aspect::Other,
        Words::tr("HA Lab does not read these notification templates."));
    for (const auto& entry : itemsOf(memberAt(spec, "alerting.alertmanagers")))
        for (const std::string key : {"relabelings", "alertRelabelings"})
            note(memberOf(&entry, key), Aspect::Other, filled(Words::tr("HA Lab does not apply %1."), {key}));
}

/// Sets the server's image and version. The defaults are those of kube-prometheus-stack 88.5.3 or prometheus-operator
/// 0.93.
void setOperatedRelease(const Manifest& manifest, const std::string& program, Server& server)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto chart = manifest.labels.find("chart");
    const bool isOfChart = chart != manifest.labels.end() && chart->second.starts_with("kube-prometheus-stack");
    const bool isPrometheus = program == "prometheus";
    std::string version = memberText(spec, "version");
    server.image = memberText(spec, "image");
    if (version.empty() && (server.image.empty() || (isOfChart && server.image.find(':') == std::string::npos))) {
        version = isOfChart ? (isPrometheus ? "v3.14.0" : "v0.34.0") : (isPrometheus ? "v3.13.1" : "v0.33.1");
        if (!isOfChart || !chart->second.ends_with("-88.5.3"))
            server.gaps.push_back({.why = Gap::Why::Assumed,
                .aspect = Aspect::Release,
                .place = server.place,
                .text = filled(Words::tr("The files do not name the release. HA Lab assumes %1, the default of %2."),
                    {version, isOfChart ? "kube-prometheus-stack 88.5.3" : "prometheus-operator 0.93"})});
    }
    if (server.image.empty())
        server.image = "quay.io/prometheus/" + program + ":" + version;
    server.version = versionOfImage(version.empty() ? server.image : ":" + version);
}

/// Returns a gap saying that the startup probe is not simulated. It is listed when the deployment is opened as a
/// cluster.
Gap startupProbeOf(const StartLimit& limit)
{
    return {.why = Gap::Why::PassedOver,
        .place = limit.place,
        .text = filled(
            Words::tr("Kubernetes restarts a Prometheus that is not ready %1 after its start. HA Lab runs no probes."),
            {formatDuration(limit.time)}),
        .key = "startupProbe"};
}

void addOperated(Site& site, const Manifest& manifest, Kind kind)
{
    const bool isPrometheus = kind == Kind::Prometheus;
    const std::string program = isPrometheus ? "prometheus" : "alertmanager";
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto replicas = replicasOf(spec);
    const int shards =
        isPrometheus ? std::clamp(numberOf(memberOf(spec, "shards")).value_or(1), 1, operatedPodsMax) : 1;
    site.deployment.resources.push_back({.name = program + "/" + nameAndSpace(manifest),
        .site = site.cluster.site,
        .kind = kind,
        .place = placeOfName(manifest),
        .replicas = replicas,
        .isKubernetes = true});
    const std::string service = serviceFor(manifest, kind);
    const std::string port = memberText(spec, "portName").empty() ? "web" : memberText(spec, "portName");
    Pods pods{.nameSpace = manifest.nameSpace,
        .labels = {{"app.kubernetes.io/name", program}, {"app.kubernetes.io/instance", manifest.name},
            {"app.kubernetes.io/managed-by", "prometheus-operator"}, {program, manifest.name}},
        .ports = {{"TCP", port, isPrometheus ? webOfPrometheus : webOfAlertmanager}},
        .spec = spec,
        .servers = {},
        .resource = site.deployment.resources.size() - 1,
        .hasResource = true};
    if (isTrue(memberOf(spec, "hostNetwork")))
        pods.hostPorts = {pods.ports.front().number};
    if (isPrometheus) {
        pods.labels["operator.prometheus.io/name"] = manifest.name;
        pods.labels["operator.prometheus.io/shard"] = "0";
    } else {
        pods.ports.insert(pods.ports.end(),
            {{"TCP", "mesh-tcp", gossip}, {"UDP", "mesh-udp", gossip}, {"TCP", "tcp-mesh", gossip},
                {"UDP", "udp-mesh", gossip}});
    }
    pods.labels.merge(textsOf(memberAt(spec, "podMetadata.labels")));
    const int count = std::clamp(replicas.value_or(1), 0, operatedPodsMax / shards);
    Server common;
    common.place = placeOfName(manifest);
    common.gaps = gapsOfCount(memberOf(spec, "replicas"), count, manifest.place.file);
    std::ranges::move(
        gapsOfCount(memberOf(spec, "shards"), shards, manifest.place.file), std::back_inserter(common.gaps));
    notePassedOver(manifest, program, common);
    setOperatedRelease(manifest, program, common);
    if (isPrometheus)
        common.startLimit = operatedStartLimit(spec, common.place);
    else
        addOperatedConfiguration(site, manifest, common);
    if (common.startLimit)
        common.gaps.push_back(startupProbeOf(*common.startLimit));
    for (int i = 0; i < shards * count; ++i) {
        const int shard = i % shards;
        const std::string name = program + "-" + manifest.name + (shard > 0 ? "-shard-" + std::to_string(shard) : "") +
            "-" + std::to_string(i / shards);
        Server server = common;
        server.kind = kind;
        server.isOperated = true;
        server.name = freeServerName(site, name, manifest.nameSpace);
        server.site = site.cluster.site;
        server.resource = site.deployment.resources.back().name;
        server.share = shards > 1 ? std::to_string(shard) : "";
        for (const auto& one : namesOfService(service, manifest.nameSpace))
            server.names.push_back(name + "." + one);
        server.environment["POD_NAME"] = server.environment["HOSTNAME"] = {.value = name, .place = server.place};
        setFlags(manifest, service, server);
        server.data = storageOf(site, spec, manifest.nameSpace + "/" + name, server.place);
        server.data.path = "/" + program;
        addToFront(site, manifest, service, server.name);
        pods.servers.push_back(site.deployment.servers.size());
        site.deployment.servers.push_back(std::move(server));
    }
    site.pods.push_back(std::move(pods));
}

} // namespace

void addOperatedServers(Site& site)
{
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup || manifest.name.empty())
            continue;
        if (manifest.kind == "Alertmanager")
            addOperated(site, manifest, Kind::Alertmanager);
        else if (manifest.kind == "Prometheus")
            addOperated(site, manifest, Kind::Prometheus);
    }
}

} // namespace halab::deploy::kubernetes
