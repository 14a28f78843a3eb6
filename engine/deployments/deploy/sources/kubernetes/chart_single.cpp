// Emulates the prometheus and alertmanager Helm charts, which create pods without an operator.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/charts.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

constexpr int peersMax = 50;

constexpr std::string_view alertmanagerDefaults = R"(
replicaCount: 1
podAntiAffinity: ""
persistence: {enabled: true}
config:
  enabled: true
  templates: ['/etc/alertmanager/*.tmpl']
  receivers: [{name: default-receiver}]
  route: {group_wait: 10s, group_interval: 5m, receiver: default-receiver, repeat_interval: 3h}
)";

constexpr std::string_view alertmanagerWorkloadYaml = R"(
template:
  spec:
    containers:
    - name: alertmanager
      image: quay.io/prometheus/alertmanager
      env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
      args: [--storage.path=/alertmanager, --config.file=/etc/alertmanager/alertmanager.yml]
      ports:
      - {name: http, containerPort: 9093}
      - {name: clusterpeer-tcp, containerPort: 9094}
      - {name: clusterpeer-udp, containerPort: 9094, protocol: UDP}
      volumeMounts: [{name: config, mountPath: /etc/alertmanager}, {name: storage, mountPath: /alertmanager}]
)";

constexpr std::string_view prometheusDefaults = R"(
server:
  replicaCount: 1
  statefulSet: {enabled: false}
  persistentVolume: {enabled: true}
  podAntiAffinity: ""
  podDisruptionBudget: {enabled: false}
alertmanager: {enabled: true}
)";

constexpr std::string_view prometheusWorkloadYaml = R"(
template:
  spec:
    containers:
    - name: prometheus-server
      image: quay.io/prometheus/prometheus
      args: [--config.file=/etc/config/prometheus.yml, --storage.tsdb.path=/data]
      ports: [{name: http, containerPort: 9090}]
      volumeMounts: [{name: config, mountPath: /etc/config}, {name: storage, mountPath: /data}]
)";

/// Returns the base name of the chart's objects, like Helm's `fullname` template.
std::string chartFullName(const HelmRelease& release, const std::string& chart)
{
    std::string nameOverride = memberText(&release.values, "fullnameOverride");
    if (!nameOverride.empty())
        return nameOverride;
    return release.name.contains(chart) ? release.name : release.name + "-" + chart;
}

Node& podSpecOf(Node& spec) { return ensureMember(ensureMember(spec, "template"), "spec"); }
Node& firstContainerOf(Node& spec) { return ensureMember(podSpecOf(spec), "containers").items.front(); }

/// Sets the name and instance labels of the pod template in `spec`. Also sets the anti-affinity between these pods, as
/// configured in the Helm `values`.
void setLabelsAndAntiAffinity(Node& spec, const std::string& name, const std::string& instance, const Node& values)
{
    Node& labels = ensureMember(ensureMember(ensureMember(spec, "template"), "metadata"), "labels");
    setScalar(ensureMember(labels, "app.kubernetes.io/name"), name);
    setScalar(ensureMember(labels, "app.kubernetes.io/instance"), instance);
    setAntiAffinity(podSpecOf(spec), memberText(&values, "podAntiAffinity"), {{"app.kubernetes.io/name", name}},
        memberText(&values, "podAntiAffinityTopologyKey"));
}

void copySchedulingFields(const Node& values, Node& pod)
{
    for (const auto* field : {"affinity", "topologySpreadConstraints", "nodeSelector"})
        if (isNonEmpty(memberOf(&values, field)))
            ensureMember(pod, field) = *memberOf(&values, field);
}

void setImageTag(Node& spec, const Node& values)
{
    if (const auto* tag = memberAt(&values, "image.tag"); isNonEmpty(tag))
        ensureMember(firstContainerOf(spec), "image").scalar += ":" + tag->scalar;
}

void addArgument(Node& spec, const std::string& text, const Node& locationNode)
{
    Node& argument = ensureMember(firstContainerOf(spec), "args").items.emplace_back();
    setScalar(argument, text);
    setPosition(argument, locationNode);
}

/// Adds a "--key=value" container argument for each entry of `map`.
void addArguments(Node& spec, const Node* map)
{
    if (map == nullptr || map->kind != Node::Kind::Map)
        return;
    for (const auto& [key, value] : map->members)
        if (map->find(key.text()) == &value) // the last duplicate key wins
            addArgument(spec, "--" + key.scalar + (value.scalar.empty() ? "" : "=" + value.scalar), key);
}

/// Adds the flag with the value of `key`, if that is set.
void addFlagFromValue(Node& spec, const std::string& flag, const Node& values, std::string_view key)
{
    if (const auto* value = memberOf(&values, key); isNonEmpty(value))
        addArgument(spec, "--" + flag + "=" + value->scalar, *value);
}

/// Returns `values` without the space-separated `readKeys`.
Node withoutKeys(Node values, std::string_view readKeys)
{
    const auto keys = splitAt(readKeys, ' ');
    std::erase_if(
        values.members, [&](const yaml::Member& member) { return std::ranges::contains(keys, member.key.scalar); });
    return values;
}

void copyResources(const Node& values, Node& spec)
{
    if (const auto* resources = memberOf(&values, "resources"))
        ensureMember(firstContainerOf(spec), "resources") = *resources;
}

void setStorage(Node& spec, const Node* persistence, std::string_view storageClassKey)
{
    const bool isPersistent = isTrue(memberOf(persistence, "enabled"));
    const std::string claim = memberText(persistence, "existingClaim");
    if (isPersistent && claim.empty()) {
        ensureMember(spec, "volumeClaimTemplates") =
            parseSnippetAt("[{metadata: {name: storage}, spec: {}}]", *persistence);
        Node& claimSpec = ensureMember(ensureMember(spec, "volumeClaimTemplates").items.front(), "spec");
        if (const auto* storageClass = memberOf(persistence, storageClassKey); isNonEmpty(storageClass))
            ensureMember(claimSpec, "storageClassName") = *storageClass;
        if (const auto* size = memberOf(persistence, "size"))
            ensureMember(ensureMember(ensureMember(claimSpec, "resources"), "requests"), "storage") = *size;
        return;
    }
    Node& volumes = ensureMember(podSpecOf(spec), "volumes");
    volumes.kind = Node::Kind::Sequence;
    volumes.items.push_back(
        parseSnippetAt(isPersistent ? "{name: storage, persistentVolumeClaim: {}}" : "{name: storage, emptyDir: {}}",
            persistence == nullptr ? spec : *persistence));
    if (isPersistent)
        setScalar(ensureMember(ensureMember(volumes.items.back(), "persistentVolumeClaim"), "claimName"), claim);
}

void addConfigVolume(Node& spec, const std::string& name)
{
    Node& volumes = ensureMember(podSpecOf(spec), "volumes");
    volumes.kind = Node::Kind::Sequence;
    volumes.items.push_back(parseSnippetAt("{name: config, configMap: {}}", spec));
    setScalar(ensureMember(ensureMember(volumes.items.back(), "configMap"), "name"), name);
}

void addDisruptionBudget(const HelmRelease& release, const Node* budget, const std::string& name,
    const std::string& label, ManifestCluster& cluster)
{
    const bool isEnabled = isNonEmpty(budget) && memberText(budget, "enabled") != "false";
    if (!isEnabled)
        return;
    Node spec = withoutKeys(*budget, "enabled");
    setScalar(
        ensureMember(ensureMember(ensureMember(spec, "selector"), "matchLabels"), "app.kubernetes.io/name"), label);
    cluster.objects.push_back(
        makeChartObject(release, "policy", "PodDisruptionBudget", name, *budget, std::move(spec)));
}

void addService(const HelmRelease& release, const std::string& name, const std::string& label, std::string_view ports,
    const Node& locationNode, ManifestCluster& cluster)
{
    Node spec = parseSnippetAt(ports, locationNode);
    setScalar(ensureMember(ensureMember(spec, "selector"), "app.kubernetes.io/name"), label);
    cluster.objects.push_back(makeChartObject(release, {}, "Service", name, locationNode, std::move(spec)));
}

const Node& replicaCountOr(const Node& values, const Node& fallback)
{
    const auto* count = memberOf(&values, "replicaCount");
    return count != nullptr ? *count : fallback;
}

/// Adds the user's own volumes, which often hold rule files.
void addExtraMounts(const Node& server, Node& spec)
{
    auto& volumes = ensureMember(podSpecOf(spec), "volumes").items;
    auto& mounts = ensureMember(firstContainerOf(spec), "volumeMounts").items;
    std::ranges::copy(itemsOf(memberOf(&server, "extraVolumes")), std::back_inserter(volumes));
    std::ranges::copy(itemsOf(memberOf(&server, "extraVolumeMounts")), std::back_inserter(mounts));
    for (const auto* key : {"extraConfigmapMounts", "extraSecretMounts"})
        for (const Node& mount : itemsOf(memberOf(&server, key))) {
            mounts.push_back(mount);
            Node& volume = volumes.emplace_back(parseSnippetAt("{}", mount));
            setScalar(ensureMember(volume, "name"), memberText(&mount, "name"));
            if (const auto* secret = memberOf(&mount, "secretName"))
                ensureMember(ensureMember(volume, "secret"), "secretName") = *secret;
            else
                setScalar(ensureMember(ensureMember(volume, "configMap"), "name"), memberText(&mount, "configMap"));
        }
}

/// Installs the Alertmanager of the chart `prometheus` unless it is disabled. Returns the addresses of its pods.
std::vector<std::string> installAlertmanagerSubchart(HelmRelease release, const Node& values, ManifestCluster& cluster)
{
    const auto* alertmanager = memberOf(&values, "alertmanager");
    if (alertmanager == nullptr || memberText(alertmanager, "enabled") == "false")
        return {};
    release.chart = "alertmanager";
    release.values = *alertmanager;
    // Before 2022 the chart had a built-in Alertmanager, configured under `alertmanagerFiles`.
    if (isNonEmpty(memberOf(&values, "alertmanagerFiles")) && memberOf(alertmanager, "config") == nullptr)
        ensureMember(release.values, "config") = parseSnippetAt("{enabled: false}", *alertmanager);
    installAlertmanagerChart(release, cluster);
    const std::string name = chartFullName(release, "alertmanager");
    const int replicas = std::clamp(numberOf(memberOf(alertmanager, "replicaCount")).value_or(1), 0, peersMax);
    std::vector<std::string> out(static_cast<std::size_t>(replicas));
    for (std::size_t i = 0; i < out.size(); ++i)
        out[i] = name + "-" + std::to_string(i) + "." + name + "-headless:9093";
    return out;
}

} // namespace

void installAlertmanagerChart(const HelmRelease& release, ManifestCluster& cluster)
{
    Node values = release.values;
    if (const Node* config = values.find("config"); config != nullptr && config->isNull())
        // null removes the chart's default
        ensureMember(values, "config") = parseSnippetAt("{enabled: false}", *config);
    if (release.areDefaultsKnown)
        addDefaults(values, parseSnippetAt(alertmanagerDefaults, values));
    else
        addDefaults(values,
            parseSnippetAt(
                R"({replicaCount: "{{ }}", podAntiAffinity: "{{ }}", podDisruptionBudget: {minAvailable: "{{ }}"}})",
                values));
    const std::string name = chartFullName(release, "alertmanager");
    const std::string label = "alertmanager";
    const Node locationNode = replicaCountOr(values, values);

    Node spec = parseSnippetAt(alertmanagerWorkloadYaml, values);
    ensureMember(spec, "replicas") = replicaCountOr(values, values);
    setScalar(ensureMember(spec, "serviceName"), name + "-headless");
    copySchedulingFields(values, podSpecOf(spec)); // this chart writes `affinity` and podAntiAffinity side by side
    setLabelsAndAntiAffinity(spec, label, release.name, values);
    setImageTag(spec, values);
    const int replicas = numberOf(memberOf(&values, "replicaCount")).value_or(0);

    const auto& additionalPeers = itemsOf(memberOf(&values, "additionalPeers"));
    if (replicas > 1 || !additionalPeers.empty())
        addArgument(spec, "--cluster.advertise-address=[$(POD_IP)]:9094", locationNode);
    const std::string domain = "." + name + "-headless:9094";
    for (int i = 0; replicas > 1 && i < std::min(replicas, peersMax); ++i)
        addArgument(spec, "--cluster.peer=" + name + "-" + std::to_string(i) + domain, locationNode);
    for (const auto& peer : additionalPeers)
        addArgument(spec, "--cluster.peer=" + peer.scalar, peer);
    addArguments(spec, memberOf(&values, "extraArgs"));
    addFlagFromValue(spec, "web.external-url", values, "baseURL");
    copyResources(values, spec);
    setStorage(spec, memberOf(&values, "persistence"), "storageClass");
    addConfigVolume(spec, name);

    if (const auto* config = memberOf(&values, "config");
        isNonEmpty(config) && memberText(config, "enabled") != "false") {
        const Node configFile = withoutKeys(*config, "enabled");
        cluster.objects.push_back(makeFileObject(release, "ConfigMap", name, "alertmanager.yml", configFile));
        for (const auto& [key, text] : mapOrEmpty(values, "templates").members)
            cluster.objects.back().files[key.scalar] = embeddedDocument(release.document, text);
    }
    cluster.objects.push_back(makeChartObject(release, "apps", "StatefulSet", name, locationNode, std::move(spec)));
    cluster.objects.back().unreadValues = std::make_shared<const Node>(withoutKeys(
        release.values, "enabled replicaCount additionalPeers extraArgs baseURL resources config templates"));
    addService(release, name, label, "{ports: [{name: http, port: 9093}]}", values, cluster);
    addService(
        release, name + "-headless", label, "{clusterIP: None, ports: [{name: http, port: 9093}]}", values, cluster);
    addDisruptionBudget(release, memberOf(&values, "podDisruptionBudget"), name, label, cluster);
}

void installPrometheusChart(const HelmRelease& release, ManifestCluster& cluster)
{
    Node values = release.values;
    if (release.areDefaultsKnown)
        addDefaults(values, parseSnippetAt(prometheusDefaults, values));
    else
        addDefaults(values,
            parseSnippetAt(
                R"({server: {replicaCount: "{{ }}", podAntiAffinity: "{{ }}", podDisruptionBudget: {minAvailable: "{{ }}"}}})",
                values));
    const Node& server = mapOrEmpty(values, "server");
    const std::string name = chartFullName(release, "prometheus") + "-server";
    const Node locationNode = replicaCountOr(server, server);
    Node spec = parseSnippetAt(prometheusWorkloadYaml, server);
    ensureMember(spec, "replicas") = replicaCountOr(server, server);
    setScalar(ensureMember(spec, "serviceName"), name + "-headless");
    copySchedulingFields(server, podSpecOf(spec));
    setLabelsAndAntiAffinity(spec, "prometheus", release.name, server);
    setScalar(ensureMember(ensureMember(ensureMember(ensureMember(spec, "template"), "metadata"), "labels"),
                  "app.kubernetes.io/component"),
        "server");
    setImageTag(spec, server);
    addFlagFromValue(spec, "storage.tsdb.retention.time", server, "retention");
    addFlagFromValue(spec, "storage.tsdb.retention.size", server, "retentionSize");
    addArguments(spec, memberOf(&server, "extraArgs"));
    addFlagFromValue(spec, "web.route-prefix", server, "prefixURL");
    addFlagFromValue(spec, "web.external-url", server, "baseURL");
    copyResources(server, spec);
    const bool isStatefulSet = isTrue(memberAt(&server, "statefulSet.enabled"));
    const auto* volume = memberOf(&server, "persistentVolume");
    setStorage(spec, volume, "storageClass");
    if (const auto* claims = isStatefulSet ? nullptr : memberOf(&spec, "volumeClaimTemplates")) {
        // All pods of a Deployment share one claim.
        cluster.objects.push_back(makeChartObject(
            release, {}, "PersistentVolumeClaim", name, *claims, mapOrEmpty(claims->items.front(), "spec")));
        Node& volumes = ensureMember(podSpecOf(spec), "volumes");
        volumes.kind = Node::Kind::Sequence;
        volumes.items.push_back(parseSnippetAt("{name: storage, persistentVolumeClaim: {}}", *claims));
        setScalar(ensureMember(ensureMember(volumes.items.back(), "persistentVolumeClaim"), "claimName"), name);
        std::erase_if(spec.members, [](const auto& member) { return member.key.text() == "volumeClaimTemplates"; });
    }
    const std::string configMap = memberText(&server, "configMapOverrideName");
    addConfigVolume(spec, configMap.empty() ? name : release.name + "-" + configMap);
    addExtraMounts(server, spec);
    if (const auto* variables = memberOf(&server, "env"))
        ensureMember(firstContainerOf(spec), "env") = *variables;
    for (const Node& flag : itemsOf(memberOf(&server, "extraFlags")))
        addArgument(spec, "--" + flag.scalar, flag);
    cluster.objects.push_back(makeChartObject(
        release, "apps", isStatefulSet ? "StatefulSet" : "Deployment", name, locationNode, std::move(spec)));
    Node unread = withoutKeys(release.values,
        "server alertmanager serverFiles ruleFiles scrapeConfigs extraScrapeConfigs alertRelabelConfigs");
    for (const auto& [key, value] : withoutKeys(mapOrEmpty(release.values, "server"),
             "replicaCount retention retentionSize extraArgs extraFlags prefixURL baseURL resources env global")
                                        .members)
        ensureMember(unread, "server." + key.scalar) = value;
    cluster.objects.back().unreadValues = std::make_shared<const Node>(std::move(unread));
    const bool hasSessionAffinity = memberText(memberOf(&server, "service"), "sessionAffinity") == "ClientIP";
    addService(release, name, "prometheus",
        hasSessionAffinity ? "{sessionAffinity: ClientIP, ports: [{name: http, port: 80, targetPort: 9090}]}"
                           : "{ports: [{name: http, port: 80, targetPort: 9090}]}",
        server, cluster);
    addDisruptionBudget(release, memberOf(&server, "podDisruptionBudget"), name, "prometheus", cluster);

    const auto alertmanagers = installAlertmanagerSubchart(release, values, cluster);
    if (configMap.empty() && memberText(&server, "configFromSecret").empty())
        addPrometheusChartFiles(release, name, alertmanagers, cluster);
}

} // namespace halab::deploy::kubernetes
