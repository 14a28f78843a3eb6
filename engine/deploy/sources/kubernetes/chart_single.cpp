// Emulates the prometheus and alertmanager Helm charts, which create pods without an operator.

#include "base/words.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

constexpr std::string_view alertmanagerDefaults = R"(
replicaCount: 1
podAntiAffinity: ""
persistence: {enabled: true}
config:
  enabled: true
  receivers: [{name: default-receiver}]
  route: {group_wait: 10s, group_interval: 5m, receiver: default-receiver, repeat_interval: 3h}
)";

constexpr std::string_view alertmanagerPods = R"(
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

constexpr std::string_view prometheusPods = R"(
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
std::string nameOf(const Release& release, const std::string& chart)
{
    std::string given = memberText(&release.values, "fullnameOverride");
    if (!given.empty())
        return given;
    return release.name.find(chart) != std::string::npos ? release.name : release.name + "-" + chart;
}

Node& podOf(Node& spec) { return memberFor(memberFor(spec, "template"), "spec"); }
Node& containerOf(Node& spec) { return memberFor(podOf(spec), "containers").items.front(); }

/// Sets the pod labels and the anti-affinity that selects them.
void setLabels(Node& spec, const std::string& name, const std::string& instance, const Node& values)
{
    Node& labels = memberFor(memberFor(memberFor(spec, "template"), "metadata"), "labels");
    setText(memberFor(labels, "app.kubernetes.io/name"), name);
    setText(memberFor(labels, "app.kubernetes.io/instance"), instance);
    setAntiAffinity(podOf(spec), memberText(&values, "podAntiAffinity"), {{"app.kubernetes.io/name", name}},
        memberText(&values, "podAntiAffinityTopologyKey"));
}

void takeFromValues(const Node& values, Node& pod)
{
    for (const auto* field : {"affinity", "topologySpreadConstraints", "nodeSelector"})
        if (isGiven(memberOf(&values, field)))
            memberFor(pod, field) = *memberOf(&values, field);
}

void setImageTag(Node& spec, const Node& values)
{
    if (const auto* tag = memberAt(&values, "image.tag"); isGiven(tag))
        memberFor(containerOf(spec), "image").scalar += ":" + tag->scalar;
}

void addArgument(Node& spec, const std::string& text, const Node& where)
{
    Node& argument = memberFor(containerOf(spec), "args").items.emplace_back();
    setText(argument, text);
    putAt(argument, where);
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

void setStorage(Node& spec, const Node* persistence, std::string_view className)
{
    const bool isKept = isTrue(memberOf(persistence, "enabled"));
    const std::string claim = memberText(persistence, "existingClaim");
    if (isKept && claim.empty()) {
        memberFor(spec, "volumeClaimTemplates") = written("[{metadata: {name: storage}, spec: {}}]", *persistence);
        setText(memberFor(memberFor(memberFor(spec, "volumeClaimTemplates").items.front(), "spec"), "storageClassName"),
            memberText(persistence, className));
        return;
    }
    Node& volumes = memberFor(podOf(spec), "volumes");
    volumes.kind = Node::Kind::Sequence;
    volumes.items.push_back(
        written(isKept ? "{name: storage, persistentVolumeClaim: {}}" : "{name: storage, emptyDir: {}}",
            persistence == nullptr ? spec : *persistence));
    if (isKept)
        setText(memberFor(memberFor(volumes.items.back(), "persistentVolumeClaim"), "claimName"), claim);
}

void addConfigVolume(Node& spec, const std::string& name)
{
    Node& volumes = memberFor(podOf(spec), "volumes");
    volumes.kind = Node::Kind::Sequence;
    volumes.items.push_back(written("{name: config, configMap: {}}", spec));
    setText(memberFor(memberFor(volumes.items.back(), "configMap"), "name"), name);
}

void addBudgetFor(
    const Release& release, const Node* budget, const std::string& name, const std::string& label, Cluster& cluster)
{
    const bool isWanted = isGiven(budget) && memberText(budget, "enabled") != "false";
    if (!isWanted)
        return;
    Node spec = *budget;
    std::erase_if(spec.members, [](const auto& one) { return one.key.text() == "enabled"; });
    setText(memberFor(memberFor(memberFor(spec, "selector"), "matchLabels"), "app.kubernetes.io/name"), label);
    cluster.objects.push_back(madeObject(release, "policy", "PodDisruptionBudget", name, *budget, std::move(spec)));
}

void addService(const Release& release, const std::string& name, const std::string& label, std::string_view ports,
    const Node& where, Cluster& cluster)
{
    Node spec = written(ports, where);
    setText(memberFor(memberFor(spec, "selector"), "app.kubernetes.io/name"), label);
    cluster.objects.push_back(madeObject(release, {}, "Service", name, where, std::move(spec)));
}

const Node& countOr(const Node& values, const Node& otherwise)
{
    const auto* count = memberOf(&values, "replicaCount");
    return count != nullptr ? *count : otherwise;
}

} // namespace

void installAlertmanager(const Release& release, Cluster& cluster)
{
    Node values = release.values;
    if (const Node* config = values.find("config"); config != nullptr && config->isNull())
        memberFor(values, "config") = written("{enabled: false}", *config); // null removes the chart's default
    if (release.areDefaultsKnown)
        addDefaults(values, written(alertmanagerDefaults, values));
    else
        addDefaults(values,
            written(
                R"({replicaCount: "{{ }}", podAntiAffinity: "{{ }}", podDisruptionBudget: {minAvailable: "{{ }}"}})",
                values));
    const std::string name = nameOf(release, "alertmanager");
    const std::string label = "alertmanager";
    const Node where = countOr(values, values);

    Node spec = written(alertmanagerPods, values);
    memberFor(spec, "replicas") = countOr(values, values);
    setText(memberFor(spec, "serviceName"), name + "-headless");
    setLabels(spec, label, release.name, values);
    takeFromValues(values, podOf(spec));
    setImageTag(spec, values);
    const int replicas = numberOf(memberOf(&values, "replicaCount")).value_or(0);
    constexpr int peersMax = 50;
    const auto& more = itemsOf(memberOf(&values, "additionalPeers"));
    if (replicas > 1 || !more.empty())
        addArgument(spec, "--cluster.advertise-address=[$(POD_IP)]:9094", where);
    const std::string domain = "." + name + "-headless:9094";
    for (int i = 0; replicas > 1 && i < std::min(replicas, peersMax); ++i)
        addArgument(spec, "--cluster.peer=" + name + "-" + std::to_string(i) + domain, where);
    for (const auto& peer : more)
        addArgument(spec, "--cluster.peer=" + peer.scalar, peer);
    addArguments(spec, memberOf(&values, "extraArgs"));
    if (const auto* url = memberOf(&values, "baseURL"); isGiven(url))
        addArgument(spec, "--web.external-url=" + url->scalar, *url);
    setStorage(spec, memberOf(&values, "persistence"), "storageClass");
    addConfigVolume(spec, name);

    if (const auto* config = memberOf(&values, "config"); isGiven(config) && memberText(config, "enabled") != "false") {
        Node text = *config;
        std::erase_if(text.members, [](const auto& one) { return one.key.text() == "enabled"; });
        cluster.objects.push_back(madeFile(release, "ConfigMap", name, "alertmanager.yml", text));
    }
    cluster.objects.push_back(madeObject(release, "apps", "StatefulSet", name, where, std::move(spec)));
    addService(release, name, label, "{ports: [{name: http, port: 9093}]}", values, cluster);
    addService(
        release, name + "-headless", label, "{clusterIP: None, ports: [{name: http, port: 9093}]}", values, cluster);
    addBudgetFor(release, memberOf(&values, "podDisruptionBudget"), name, label, cluster);
}

void installPrometheus(const Release& release, Cluster& cluster)
{
    Node values = release.values;
    if (release.areDefaultsKnown)
        addDefaults(values, written(prometheusDefaults, values));
    else
        addDefaults(values,
            written(
                R"({server: {replicaCount: "{{ }}", podAntiAffinity: "{{ }}", podDisruptionBudget: {minAvailable: "{{ }}"}}})",
                values));
    const Node& server = mapIn(values, "server");
    const std::string name = nameOf(release, "prometheus") + "-server";
    const Node where = countOr(server, server);
    Node spec = written(prometheusPods, server);
    memberFor(spec, "replicas") = countOr(server, server);
    setText(memberFor(spec, "serviceName"), name + "-headless");
    setLabels(spec, "prometheus", release.name, server);
    setText(memberFor(
                memberFor(memberFor(memberFor(spec, "template"), "metadata"), "labels"), "app.kubernetes.io/component"),
        "server");
    takeFromValues(server, podOf(spec));
    setImageTag(spec, server);
    addArguments(spec, memberOf(&server, "extraArgs"));
    const bool isNumbered = isTrue(memberAt(&server, "statefulSet.enabled"));
    const auto* volume = memberOf(&server, "persistentVolume");
    setStorage(spec, volume, "storageClass");
    if (const auto* claims = isNumbered ? nullptr : memberOf(&spec, "volumeClaimTemplates")) {
        // All pods of a Deployment share one claim.
        Node& volumes = memberFor(podOf(spec), "volumes");
        volumes.kind = Node::Kind::Sequence;
        volumes.items.push_back(written("{name: storage, persistentVolumeClaim: {claimName: server}}", *claims));
        std::erase_if(spec.members, [](const auto& one) { return one.key.text() == "volumeClaimTemplates"; });
    }
    addConfigVolume(spec, name);
    cluster.gaps.push_back({.why = Gap::Why::PassedOver,
        .place = release.place,
        .text = Words::tr("The chart makes prometheus.yml and its rule files from many values. HA Lab does not put "
                          "them together. Check the output of helm template.")});
    cluster.objects.push_back(
        madeObject(release, "apps", isNumbered ? "StatefulSet" : "Deployment", name, where, std::move(spec)));
    const bool keepsToOne = memberText(memberOf(&server, "service"), "sessionAffinity") == "ClientIP";
    addService(release, name, "prometheus",
        keepsToOne ? "{sessionAffinity: ClientIP, ports: [{name: http, port: 80, targetPort: 9090}]}"
                   : "{ports: [{name: http, port: 80, targetPort: 9090}]}",
        server, cluster);
    addBudgetFor(release, memberOf(&server, "podDisruptionBudget"), name, "prometheus", cluster);

    const auto* alertmanager = memberOf(&values, "alertmanager");
    if (alertmanager == nullptr || memberText(alertmanager, "enabled") == "false")
        return;
    Release part = release;
    part.chart = "alertmanager";
    part.values = *alertmanager;
    // Before 2022 the chart had a built-in Alertmanager, configured under `alertmanagerFiles`.
    if (isGiven(memberOf(&values, "alertmanagerFiles")) && memberOf(alertmanager, "config") == nullptr)
        memberFor(part.values, "config") = written("{enabled: false}", *alertmanager);
    installAlertmanager(part, cluster);
}

} // namespace halab::deploy::kubernetes
