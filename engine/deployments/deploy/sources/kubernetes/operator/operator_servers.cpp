// Creates the servers that prometheus-operator runs for Prometheus and Alertmanager resources.

#include "base/durations.h"
#include "base/i18n.h"
#include "deploy/fields/tables.h"
#include "deploy/placeholders.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/container.h"
#include "deploy/sources/kubernetes/model.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "deploy/sources/kubernetes/probes.h"
#include "deploy/sources/kubernetes/volumes.h"
#include "deploy/sources/programs.h"
#include "deploy/upstream_releases.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// The maximum number of pods that HA Lab models for one Prometheus or Alertmanager custom resource.
constexpr int operatorPodsMax = 50;
constexpr std::uint16_t prometheusWebPort = 9090;
constexpr std::uint16_t alertmanagerWebPort = 9093;
constexpr std::uint16_t meshPort = 9094;

/// Appends flags to a server, from fixed values or from fields of the resource's spec.
class FlagBuilder {
public:
    FlagBuilder(const yaml::Node* spec, SourceLocation location, DeployedServer& server)
        : m_spec(spec)
        , m_location(std::move(location))
        , m_server(server)
    {
    }

    void add(std::string name, std::string value, bool known = true)
    {
        m_server.flags.push_back({.name = std::move(name),
            .value = {.value = std::move(value),
                .location = m_location,
                .known = known,
                .originIfKnown = ValueOrigin::Default}});
    }

    /// Adds a flag with the value of the spec's `field`. If the field is not set, uses `defaultValue`, or adds no flag
    /// if `defaultValue` is empty.
    void addFromField(std::string name, std::string_view field, const std::string& defaultValue = {})
    {
        const auto* value = memberOf(m_spec, field);
        if (value != nullptr) {
            SourceValue text = scalarOf(value, m_location.file);
            text.known = text.known && !mayBePlaceholder(text.value); // such as one for sed
            m_server.flags.push_back({.name = std::move(name), .value = std::move(text)});
        } else if (!defaultValue.empty()) {
            add(std::move(name), defaultValue);
        }
    }

    void addAdditionalArgs()
    {
        for (const auto& argument : itemsOf(memberOf(m_spec, "additionalArgs")))
            m_server.flags.push_back({.name = memberText(&argument, "name"),
                .value = scalarOf(memberOf(&argument, "value"), m_location.file)});
    }

private:
    const yaml::Node* m_spec;
    SourceLocation m_location;
    DeployedServer& m_server;
};

std::optional<int> replicasOf(const yaml::Node* spec)
{
    const auto* replicas = memberOf(spec, "replicas");
    return replicas == nullptr ? std::optional(1) : numberOf(replicas);
}

ServerStorage storageOf(
    const ClusterContext& site, const yaml::Node* spec, const std::string& pod, const SourceLocation& location)
{
    const auto* storage = memberOf(spec, "storage");
    ServerStorage out;
    if (const auto* claim = memberOf(storage, "volumeClaimTemplate")) {
        out = PodVolumes::claimTemplateStorage(site.cluster, *claim, pod, locationOf(*storage, location.file));
    } else {
        out.identity = site.cluster.site + "/pod:" + pod;
        out.outlivesServer =
            storage != nullptr && storage->kind == yaml::Node::Kind::Scalar ? Tristate::Unknown : Tristate::No;
        out.isNetworkFileSystem = Tristate::No;
        out.location = storage != nullptr ? locationOf(*storage, location.file) : location;
    }
    return out;
}

std::string namespacedName(const Manifest& manifest)
{
    return manifest.nameSpace.empty() ? manifest.name : manifest.nameSpace + "/" + manifest.name;
}

void setOperatorFlags(const Manifest& manifest, const std::string& service, DeployedServer& server)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    FlagBuilder flags(spec, nameLocation(manifest), server);
    flags.addFromField("web.external-url", "externalUrl");
    flags.addFromField("web.route-prefix", "routePrefix", "/");
    flags.add("web.config.file",
        "/etc/" + std::string(server.kind == ServerKind::Prometheus ? "prometheus" : "alertmanager") +
            "/web_config/web-config.yaml");
    if (server.kind == ServerKind::Prometheus) {
        flags.add("storage.tsdb.path", "/prometheus");
        flags.addFromField(
            "storage.tsdb.retention.time", "retention", memberOf(spec, "retentionSize") == nullptr ? "24h" : "");
        flags.addFromField("storage.tsdb.retention.size", "retentionSize");
        flags.add("web.enable-lifecycle", "");
        for (const auto& feature : itemsOf(memberOf(spec, "enableFeatures")))
            server.flags.push_back({.name = "enable-feature", .value = scalarOf(&feature, manifest.location.file)});
        if (isTrue(memberOf(spec, "enableAdminAPI")))
            flags.add("web.enable-admin-api", "");
        flags.addAdditionalArgs();
        return;
    }
    flags.add("config.file", "/etc/alertmanager/config_out/alertmanager.env.yaml");
    flags.add("storage.path", "/alertmanager");
    flags.addFromField("data.retention", "retention", "120h");
    const auto replicas = replicasOf(spec);
    server.areFlagsKnown = replicas.has_value();
    if (replicas == 1 && !isTrue(memberOf(spec, "forceEnableClusterMode"))) {
        flags.add("cluster.listen-address", "");
    } else {
        flags.add("cluster.listen-address", "[$(POD_IP)]:9094", false);
        flags.addFromField("cluster.advertise-address", "clusterAdvertiseAddress");
        for (int i = 0; i < std::min(replicas.value_or(0), operatorPodsMax); ++i)
            flags.add(
                "cluster.peer", "alertmanager-" + manifest.name + "-" + std::to_string(i) + "." + service + ":9094");
    }
    for (const auto& peer : itemsOf(memberOf(spec, "additionalPeers")))
        server.flags.push_back({.name = "cluster.peer", .value = scalarOf(&peer, manifest.location.file)});
    if (!server.version || server.version >= Version{.minor = 26})
        flags.addFromField("cluster.label", "clusterLabel", namespacedName(manifest));
    flags.addFromField("cluster.peer-timeout", "clusterPeerTimeout");
    flags.addFromField("cluster.gossip-interval", "clusterGossipInterval");
    flags.addFromField("cluster.pushpull-interval", "clusterPushpullInterval");
    flags.add("cluster.reconnect-timeout", "5m");
    if (server.version >= Version{.minor = 30}) {
        flags.add("cluster.peer-name", server.environment["POD_NAME"].value);
        if (const auto* ready = memberOf(spec, "minReadySeconds")) {
            flags.addFromField("dispatch.start-delay", "minReadySeconds");
            server.flags.back().value.value += "s";
            server.flags.back().value.known = numberOf(ready).has_value();
        }
    }
    flags.addAdditionalArgs();
    server.detectsOwnAddress = Tristate::Yes;
}

/// Returns the name of the headless Service that governs the resource's pods.
std::string governingServiceName(const Manifest& manifest, ServerKind kind)
{
    const std::string configured = memberText(memberOf(manifest.root.get(), "spec"), "serviceName");
    return !configured.empty()           ? configured
        : kind == ServerKind::Prometheus ? "prometheus-operated"
                                         : "alertmanager-operated";
}

/// Adds `server` as a backend of the headless Service `service`. Creates the Service's ServiceFrontend if needed.
void addToFrontend(
    ClusterContext& site, const Manifest& manifest, const std::string& service, const std::string& server)
{
    const auto names = serviceDnsNames(service, manifest.nameSpace);
    auto& frontends = site.deployment.frontends;
    auto frontend = std::ranges::find_if(frontends, [&](const ServiceFrontend& candidate) {
        return candidate.site == site.cluster.site && candidate.names == names;
    });
    if (frontend == frontends.end()) {
        frontends.push_back({.names = names,
            .site = site.cluster.site,
            .routing = ServiceFrontend::Routing::AddressPerServer,
            .publishesNotReadyAddresses = Tristate::Yes,
            .servers = {},
            .ports = {},
            .location = nameLocation(manifest)});
        frontend = frontends.end() - 1;
        for (const auto& name : names)
            site.deployment.knownDomains.push_back(
                {.name = name, .site = site.cluster.site, .coversOnlyPodNames = true});
    }
    frontend->servers.push_back(server);
}

/// Records in `server.gaps` what cannot be determined from the manifest: a missing namespace, and unsupported fields
/// that affect the pods.
void addUnsupportedFieldGaps(const Manifest& manifest, const std::string& program, DeployedServer& server)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const std::string& file = manifest.location.file;
    if (manifest.nameSpace.empty())
        server.gaps.push_back({.reason = Gap::Reason::Unknown,
            .location = {.file = file},
            .text = I18n::tr(
                "No file names the namespace. It is missing from the labels and names that the operator makes.")});
    for (const auto& container : itemsOf(memberOf(spec, "containers")))
        for (const auto* key : {"args", "command", "image"})
            if (const auto* value = memberOf(&container, key);
                value != nullptr && memberText(&container, "name") == program)
                server.gaps.push_back({.reason = Gap::Reason::Skipped,
                    .aspect = ServerAspect::Flags,
                    .location = locationOf(*value, file),
                    .text = I18n::tr("HA Lab does not apply this change to the operator's container."),
                    .impact = AlertingImpact::Delivery});
    if (const auto* local = memberOf(spec, "listenLocal"); program == "alertmanager" && isTrue(local)) {
        if (isNonEmpty(memberOf(spec, "containers"))) // one of them may forward the alerts
            server.gaps.push_back(unappliedSettingGap("listenLocal", locationOf(*local, file)));
        else
            server.localOnlySetting = locationOf(*local, file);
    }
    if (manifest.chartValues) // the fields have been accounted for as values
        return;
    const FieldTable& table = program == "prometheus" ? fields::prometheusResource() : fields::alertmanagerResource();
    std::ranges::move(table.findGaps(spec, file), std::back_inserter(server.gaps));
}

/// Sets the server's image and version. The defaults are those of the chart or the operator.
void setImageAndVersion(const Manifest& manifest, const std::string& program, DeployedServer& server)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto chart = manifest.labels.find("chart");
    const bool isFromChart = chart != manifest.labels.end() && chart->second.starts_with("kube-prometheus-stack");
    const UpstreamBundle& bundle = isFromChart ? bundles::stackChart : bundles::prometheusOperator;
    std::string version = memberText(spec, "version");
    server.image = memberText(spec, "image");
    if (version.empty() && (server.image.empty() || (isFromChart && !server.image.contains(':')))) {
        version = formatImageTag(program == "prometheus" ? bundle.prometheus : bundle.alertmanager);
        if (!isFromChart || !chart->second.ends_with("-" + std::string(bundle.version)))
            server.gaps.push_back({.reason = Gap::Reason::Assumed,
                .aspect = ServerAspect::Release,
                .location = server.location,
                .text = formatText(I18n::tr("The files do not name the release. HA Lab assumes %1, the default of %2."),
                    {version, bundle.title()})});
    }
    if (server.image.empty())
        server.image = "quay.io/prometheus/" + program + ":" + version;
    server.version = versionOfImage(version.empty() ? server.image : ":" + version);
}

/// Returns true if the resource is as old as the operators that also gave their pods the label `app`.
bool mayRunOnOldOperator(const yaml::Node* spec, ServerKind kind, const DeployedServer& server)
{
    const Version firstLater = kind == ServerKind::Prometheus ? Version{.major = 2, .minor = 29} : Version{.minor = 23};
    return memberOf(spec, "baseImage") != nullptr || (server.version && *server.version < firstLater);
}

/// Returns a note (Gap) saying that HA Lab does not simulate the Kubernetes startup probe. The user sees the note after
/// importing the deployment as a simulated cluster.
Gap startupProbeGap(const StartupDeadline& limit)
{
    return {.reason = Gap::Reason::Skipped,
        .location = limit.location,
        .text = formatText(
            I18n::tr("Kubernetes restarts a Prometheus that is not ready %1 after its start. HA Lab runs no probes."),
            {formatDuration(limit.time)}),
        .key = "startupProbe"};
}

PlatformSettings readOperatorPlatform(const ClusterContext& site, const Manifest& manifest)
{
    const auto* written = memberOf(manifest.root.get(), "spec");
    yaml::Node spec = written != nullptr ? *written : yaml::Node{};
    for (yaml::Member& member : spec.members) {
        yaml::Node& value = member.value;
        const auto* secret = member.key.scalar.starts_with("additionalAlert")
            ? site.cluster.find("Secret", manifest.nameSpace, memberText(&value, "name"))
            : nullptr;
        if (const auto list = secret != nullptr ? filesOf(*secret)[memberText(&value, "key")].root : nullptr)
            value = *list;
    }
    PlatformSettings out{.operatorSpec = std::make_shared<const yaml::Node>(spec), .chartValues = manifest.chartValues};
    out.nameSpace = manifest.nameSpace;
    out.readKubernetesResources(spec);
    return out;
}

void addServersForResource(ClusterContext& site, const Manifest& manifest, ServerKind kind)
{
    const bool isPrometheus = kind == ServerKind::Prometheus;
    const std::string program = isPrometheus ? "prometheus" : "alertmanager";
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto replicas = replicasOf(spec);
    const int shards =
        isPrometheus ? std::clamp(numberOf(memberOf(spec, "shards")).value_or(1), 1, operatorPodsMax) : 1;
    site.deployment.resources.push_back({.name = program + "/" + namespacedName(manifest),
        .site = site.cluster.site,
        .kind = kind,
        .location = nameLocation(manifest),
        .replicas = replicas,
        .isKubernetes = true});
    const std::string service = governingServiceName(manifest, kind);
    const std::string port = memberText(spec, "portName").empty() ? "web" : memberText(spec, "portName");
    PodGroup pods{.nameSpace = manifest.nameSpace,
        .labels = {{"app.kubernetes.io/name", program}, {"app.kubernetes.io/instance", manifest.name},
            {"app.kubernetes.io/managed-by", "prometheus-operator"}, {program, manifest.name}},
        .ports = {{"TCP", port, isPrometheus ? prometheusWebPort : alertmanagerWebPort}},
        .spec = spec,
        .serverIndexes = {},
        .resourceIndex = site.deployment.resources.size() - 1,
        .hasResource = true,
        .manifest = &manifest,
        .container = program};
    if (isTrue(memberOf(spec, "hostNetwork")))
        pods.hostPorts = {pods.ports.front().number};
    if (isPrometheus) {
        pods.labels["operator.prometheus.io/name"] = manifest.name;
        pods.labels["operator.prometheus.io/shard"] = "0";
    } else {
        pods.ports.insert(pods.ports.end(),
            {{"TCP", "mesh-tcp", meshPort}, {"UDP", "mesh-udp", meshPort}, {"TCP", "tcp-mesh", meshPort},
                {"UDP", "udp-mesh", meshPort}});
    }
    pods.labels.merge(stringMapOf(memberAt(spec, "podMetadata.labels")));
    const int count = std::clamp(replicas.value_or(1), 0, operatorPodsMax / shards);
    DeployedServer prototype;
    prototype.location = nameLocation(manifest);
    prototype.platform = readOperatorPlatform(site, manifest);
    prototype.gaps = replicaCountGaps(memberOf(spec, "replicas"), count, manifest.location.file);
    std::ranges::move(
        replicaCountGaps(memberOf(spec, "shards"), shards, manifest.location.file), std::back_inserter(prototype.gaps));
    addUnsupportedFieldGaps(manifest, program, prototype);
    setImageAndVersion(manifest, program, prototype);
    if (!manifest.chartValues) // the chart's defaults have a user ID
        std::ranges::move(findUnverifiableUser(spec, nullptr, prototype.image, manifest.location.file),
            std::back_inserter(prototype.gaps));
    if (mayRunOnOldOperator(spec, kind, prototype))
        pods.labels.try_emplace("app", program);
    if (isPrometheus)
        prototype.startupDeadline = operatorStartLimit(spec, prototype.location);
    else
        addOperatorConfiguration(site, manifest, prototype);
    if (prototype.startupDeadline)
        prototype.gaps.push_back(startupProbeGap(*prototype.startupDeadline));
    for (int i = 0; i < shards * count; ++i) {
        const int shard = i % shards;
        const std::string name = program + "-" + manifest.name + (shard > 0 ? "-shard-" + std::to_string(shard) : "") +
            "-" + std::to_string(i / shards);
        DeployedServer server = prototype;
        server.kind = kind;
        server.isOperatorManaged = true;
        server.syntax = syntaxOf(manifest);
        server.subchartKey = manifest.subchartKey;
        server.mayHaveSidecars = true; // the operator adds one that reloads the configuration
        setUniqueName(server, site, name, manifest.nameSpace);
        server.site = site.cluster.site;
        server.resource = site.deployment.resources.back().name;
        server.shard = shards > 1 ? std::to_string(shard) : "";
        for (const auto& domain : serviceDnsNames(service, manifest.nameSpace))
            server.names.push_back(name + "." + domain);
        server.environment["POD_NAME"] = server.environment["HOSTNAME"] = {.value = name, .location = server.location};
        setOperatorFlags(manifest, service, server);
        server.storage = storageOf(site, spec, manifest.nameSpace + "/" + name, server.location);
        server.storage.path = "/" + program;
        addToFrontend(site, manifest, service, server.name);
        pods.ownLabels.push_back(statefulPodLabels(name, i / shards));
        if (isPrometheus)
            pods.ownLabels.back()["operator.prometheus.io/shard"] = std::to_string(shard);
        pods.serverIndexes.push_back(site.deployment.servers.size());
        site.deployment.servers.push_back(std::move(server));
    }
    site.podGroups.push_back(std::move(pods));
}

/// Records that `second` describes the same object of the cluster as `first`, and so may replace it.
void addRedefinitionGap(ClusterContext& site, const Manifest& first, const Manifest& second)
{
    for (DeployedServer& server : site.deployment.servers)
        if (server.site == site.cluster.site && server.location == nameLocation(first))
            server.gaps.push_back({.reason = Gap::Reason::Skipped,
                .aspect = ServerAspect::All,
                .location = nameLocation(second),
                .text = formatText(I18n::tr("This defines the %1 %2 a second time. HA Lab takes the one in %3."),
                    {first.kind, first.name, first.location.file})});
}

} // namespace

void addOperatorServers(ClusterContext& site)
{
    std::vector<const Manifest*> added;
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup || manifest.name.empty() ||
            (manifest.kind != "Alertmanager" && manifest.kind != "Prometheus"))
            continue;
        const auto first = std::ranges::find_if(added, [&](const Manifest* other) {
            return other->kind == manifest.kind && other->name == manifest.name &&
                mayBeSameNamespace(other->nameSpace, manifest.nameSpace);
        });
        if (first != added.end()) {
            addRedefinitionGap(site, **first, manifest);
            continue;
        }
        added.push_back(&manifest);
        addServersForResource(
            site, manifest, manifest.kind == "Prometheus" ? ServerKind::Prometheus : ServerKind::Alertmanager);
    }
}

} // namespace halab::deploy::kubernetes
