// Emulates the kube-prometheus-stack chart, which creates prometheus-operator resources. The defaults are those of
// version 88.5.3.

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "deploy/upstream_releases.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

constexpr std::string_view stackDefaults = R"(
prometheus:
  enabled: true
  podDisruptionBudget: {enabled: false, minAvailable: 1}
  service: {type: ClusterIP, sessionAffinity: None}
  prometheusSpec: {replicas: 1, retention: 10d, routePrefix: /, podAntiAffinity: soft}
alertmanager:
  enabled: true
  podDisruptionBudget: {enabled: false, minAvailable: 1}
  alertmanagerSpec: {replicas: 1, retention: 120h, routePrefix: /, podAntiAffinity: soft}
  networkPolicy: {enabled: false, policyTypes: [Ingress], enableClusterRules: true}
  config:
    global: {resolve_timeout: 5m}
    inhibit_rules:
    - source_matchers: ['severity = critical']
      target_matchers: ['severity =~ warning|info']
      equal: [namespace, alertname]
    - {source_matchers: ['severity = warning'], target_matchers: ['severity = info'], equal: [namespace, alertname]}
    - {source_matchers: ['alertname = InfoInhibitor'], target_matchers: ['severity = info'], equal: [namespace]}
    - {target_matchers: ['alertname = InfoInhibitor']}
    route:
      group_by: [namespace]
      group_wait: 30s
      group_interval: 5m
      repeat_interval: 12h
      receiver: "null"
      routes:
      - {receiver: "null", matchers: ['alertname = "Watchdog"']}
    receivers:
    - name: "null"
    templates: ['/etc/alertmanager/config/*.tmpl']
)";

/// Placeholders that replace the chart's defaults if some of the user's Helm values could not be read. The unread
/// values may override any default.
constexpr std::string_view unknownDefaults = R"(
prometheus:
  podDisruptionBudget: {enabled: true, minAvailable: "{{ }}"}
  service: {sessionAffinity: ClientIP}
  prometheusSpec: {replicas: "{{ }}", storageSpec: "{{ }}", podAntiAffinity: "{{ }}"}
alertmanager:
  podDisruptionBudget: {enabled: true, minAvailable: "{{ }}"}
  alertmanagerSpec: {replicas: "{{ }}", storage: "{{ }}", podAntiAffinity: "{{ }}"}
)";

constexpr std::string_view watchdogRuleYaml = R"(
groups:
- name: general.rules
  rules:
  - {alert: Watchdog, expr: vector(1), labels: {severity: none}}
)";

/// Returns true if this chart version enables pod anti-affinity by default, as it does since 65.5.1. An unknown version
/// counts as recent.
bool hasDefaultAntiAffinity(std::string_view version)
{
    constexpr Version since{.major = 65, .minor = 5, .patch = 1};
    version.remove_prefix(
        std::min(version.find_first_not_of("v=~^ "), version.size())); // these prefixes keep the major version
    Version parsed;
    const auto* at = version.data();
    const auto* const end = at + version.size();
    int count = 0;
    for (int* const part : {&parsed.major, &parsed.minor, &parsed.patch}) {
        const auto [stop, error] = std::from_chars(at, end, *part);
        if (error != std::errc{})
            break;
        ++count;
        at = stop == end ? end : stop + 1;
    }
    return count == 0 || (count < 3 && parsed.major == since.major) || parsed >= since;
}

/// Returns the base name of the Kubernetes objects that the kube-prometheus-stack Helm chart creates. Follows the
/// chart's `fullname` template.
std::string stackFullName(const HelmRelease& release)
{
    constexpr std::size_t lengthMax = 26;
    std::string out = memberText(&release.values, "fullnameOverride");
    const std::string nameOverride = memberText(&release.values, "nameOverride");
    const std::string chart = nameOverride.empty() ? "kube-prometheus-stack" : nameOverride;
    const bool containsChartName = release.name.contains(chart);
    if (out.empty())
        out = containsChartName ? release.name : release.name + "-" + chart;
    out.resize(std::min(out.size(), lengthMax));
    while (out.ends_with('-'))
        out.pop_back();
    return out;
}

/// Converts the chart's `image` map to the operator's `image` and `version`, and removes empty values.
void normalizeOperatorSpec(Node& spec)
{
    const std::string tag = memberText(memberOf(&spec, "image"), "tag");
    const std::string repository = memberText(memberOf(&spec, "image"), "repository");
    std::erase_if(spec.members,
        [](const yaml::Member& member) { return member.key.text() == "image" || !isNonEmpty(&member.value); });
    if (!repository.empty())
        setScalar(ensureMember(spec, "image"), repository + (tag.empty() ? "" : ":" + tag));
    if (!tag.empty() && memberOf(&spec, "version") == nullptr) // a custom image's tag may not be the version
        setScalar(ensureMember(spec, "version"), tag);
}

/// Adds a prometheus-operator resource of `kind` to `cluster`, as the Helm chart would. The resource's `chart` label
/// identifies the chart.
void addChartResource(const HelmRelease& release, std::string_view kind, const std::string& name,
    const Node& locationNode, Node spec, ManifestCluster& cluster)
{
    cluster.objects.push_back(makeChartObject(release, operatorGroup, kind, name, locationNode, std::move(spec)));
    cluster.objects.back().chartValues = std::make_shared<const Node>(release.values);
    cluster.objects.back().labels["chart"] = release.chart + (release.areDefaultsKnown ? "-" + release.version : "");
}

void addChartBudget(const HelmRelease& release, const Node& server, const std::map<std::string, std::string>& labels,
    const std::string& name, ManifestCluster& cluster)
{
    const auto* budget = memberOf(&server, "podDisruptionBudget");
    if (!isTrue(memberOf(budget, "enabled")))
        return;
    Node spec = *budget;
    std::erase_if(spec.members,
        [](const yaml::Member& member) { return member.key.text() == "enabled" || !isNonEmpty(&member.value); });
    for (const auto& [label, value] : labels)
        setScalar(ensureMember(ensureMember(ensureMember(spec, "selector"), "matchLabels"), label), value);
    cluster.objects.push_back(
        makeChartObject(release, "policy", "PodDisruptionBudget", name, *budget, std::move(spec)));
}

/// Returns the node to use as the source location of findings about the replica count. It is the `replicas` value if
/// set, otherwise the server's key.
const Node& replicasLocationNode(const HelmRelease& release, const std::string& server, const std::string& spec)
{
    const auto* replicas = memberAt(&release.values, server + "." + spec + ".replicas");
    return replicas != nullptr ? *replicas : keyNodeOf(release.values, server);
}

/// Returns the release's values merged with the chart's defaults.
Node valuesWithDefaults(const HelmRelease& release)
{
    Node values = release.values;
    if (!release.areDefaultsKnown)
        addDefaults(values, parseSnippetAt(unknownDefaults, values));
    Node defaults = parseSnippetAt(stackDefaults, values);
    if (!hasDefaultAntiAffinity(release.version))
        for (const std::string server : {"prometheus", "alertmanager"})
            setScalar(
                ensureMember(ensureMember(ensureMember(defaults, server), server + "Spec"), "podAntiAffinity"), "");
    addDefaults(values, defaults);
    if (!release.areDefaultsKnown && memberAt(&release.values, "alertmanager.config") == nullptr)
        std::erase_if(ensureMember(values, "alertmanager").members,
            [](const auto& member) { return member.key.text() == "config"; });
    return values;
}

/// Adds the Secret that holds alertmanager.yaml and its templates.
void addChartConfiguration(const HelmRelease& unmerged, const std::string& name, ManifestCluster& cluster)
{
    const auto countLayersWith = [&](std::string_view path) {
        return std::ranges::count_if(
            unmerged.layers, [&](const ValuesLayer& layer) { return isNonEmpty(memberAt(&layer.values, path)); });
    };
    const bool usesStringConfig = countLayersWith("alertmanager.stringConfig") > 0;
    const HelmRelease release =
        mergeLayers(unmerged, usesStringConfig ? "alertmanager.stringConfig" : "alertmanager.config.route");
    const Node values = valuesWithDefaults(release);
    const Node& server = mapOrEmpty(values, "alertmanager");
    const auto* config = memberOf(&server, usesStringConfig ? "stringConfig" : "config");
    if (isTrue(memberAt(&server, "alertmanagerSpec.useExistingSecret")) || !isNonEmpty(config))
        return;
    Manifest secret = makeFileObject(release, "Secret", "alertmanager-" + name, "alertmanager.yaml", *config);
    if (countLayersWith("alertmanager.config") > 1) // merged from several files
        secret.files["alertmanager.yaml"].originalText.clear();
    for (const auto& [key, text] : mapOrEmpty(server, "templateFiles").members)
        secret.files[key.scalar] = embeddedDocument(release.document, text);
    cluster.objects.push_back(std::move(secret));
}

/// Adds the chart's NetworkPolicy for Alertmanager (templates/alertmanager/networkpolicy.yaml), if it is enabled. The
/// built-in rule for peers allows only TCP. That rule also requires `service.clusterPort`, which has no default. The
/// rules for the web port are omitted, because they do not affect gossip.
void addChartPolicy(const HelmRelease& release, const std::string& name, ManifestCluster& cluster)
{
    const Node values = valuesWithDefaults(release);
    const Node& server = mapOrEmpty(values, "alertmanager");
    const Node& policy = mapOrEmpty(server, "networkPolicy");
    if (!isTrue(memberOf(&policy, "enabled")))
        return;
    const Node& locationNode = keyNodeOf(server, "networkPolicy");
    Node spec = parseSnippetAt(
        "{podSelector: {matchLabels: {app.kubernetes.io/name: alertmanager}}, policyTypes: [], ingress: []}",
        locationNode);
    ensureMember(spec, "policyTypes").items = itemsOf(memberOf(&policy, "policyTypes"));
    auto& rules = ensureMember(spec, "ingress").items;
    rules = itemsOf(memberOf(&policy, "additionalIngress"));
    if (const auto* port = memberAt(&server, "service.clusterPort");
        isNonEmpty(port) && isTrue(memberOf(&policy, "enableClusterRules"))) {
        rules.insert(rules.begin(),
            parseSnippetAt(
                "{from: [{podSelector: {matchLabels: {app.kubernetes.io/name: alertmanager}}}], ports: [{}]}",
                locationNode));
        setScalar(ensureMember(ensureMember(rules.front(), "ports").items.front(), "port"), port->scalar);
    }
    if (const auto* egress = memberAt(&policy, "egress.rules");
        egress != nullptr && isTrue(memberAt(&policy, "egress.enabled")))
        ensureMember(spec, "egress") = *egress;
    cluster.objects.push_back(
        makeChartObject(release, "networking.k8s.io", "NetworkPolicy", name, locationNode, std::move(spec)));
}

void addChartAlertmanager(const HelmRelease& release, const std::string& name, ManifestCluster& cluster)
{
    const Node values = valuesWithDefaults(release);
    const Node& server = mapOrEmpty(values, "alertmanager");
    Node spec = mapOrEmpty(server, "alertmanagerSpec");
    const std::map<std::string, std::string> labels{{"app.kubernetes.io/name", "alertmanager"}, {"alertmanager", name}};
    const std::string strength = memberText(&spec, "podAntiAffinity");
    const Node locationNode = replicasLocationNode(release, "alertmanager", "alertmanagerSpec");
    normalizeOperatorSpec(spec);
    std::erase_if(spec.members, [](const yaml::Member& member) { // the chart uses false for "not set"
        return member.key.text() == "clusterAdvertiseAddress" && member.value.scalar == "false";
    });
    setAntiAffinity(spec, strength, labels, memberText(&spec, "podAntiAffinityTopologyKey"));
    for (const auto* selector : {"alertmanagerConfigSelector", "alertmanagerConfigNamespaceSelector"})
        if (memberOf(&spec, selector) == nullptr)
            ensureMember(spec, selector).kind = Node::Kind::Map;
    addChartBudget(release, server, labels, name, cluster);
    Node service = parseSnippetAt("{selector: {}, ports: [{name: http-web, port: 9093}]}", locationNode);
    for (const auto& [label, value] : labels)
        setScalar(ensureMember(ensureMember(service, "selector"), label), value);
    cluster.objects.push_back(makeChartObject(
        release, {}, "Service", stackFullName(release) + "-alertmanager", locationNode, std::move(service)));
    addChartResource(release, "Alertmanager", name, locationNode, std::move(spec), cluster);
}

void addChartRules(const HelmRelease& release, ManifestCluster& cluster)
{
    const Node& values = release.values;
    const auto add = [&](const std::string& name, const Node& locationNode, const Node& spec) {
        Manifest rule = makeChartObject(release, operatorGroup, "PrometheusRule", name, locationNode, spec);
        rule.labels.merge(stringMapOf(memberOf(&spec, "additionalLabels")));
        cluster.objects.push_back(std::move(rule));
    };
    if (const auto* map = memberOf(&values, "additionalPrometheusRulesMap"); isNonEmpty(map))
        for (const auto& [key, value] : map->members)
            add(key.scalar, key, value);
    else // the chart ignores the list beside the map
        for (const auto& item : itemsOf(memberOf(&values, "additionalPrometheusRules")))
            add(memberText(&item, "name"), item, item);
    const auto* rules = memberOf(&values, "defaultRules");
    const bool isWatchdogDisabled = memberText(rules, "create") == "false" ||
        memberText(memberOf(rules, "rules"), "general") == "false" || isTrue(memberAt(rules, "disabled.Watchdog"));
    if (!isWatchdogDisabled)
        add("general.rules", values, parseSnippetAt(watchdogRuleYaml, values));
    cluster.gaps.push_back({.reason = Gap::Reason::Skipped,
        .location = release.location,
        .text = formatText(I18n::tr("HA Lab takes the defaults of %1. Of the chart's own rules and scrape jobs it "
                                    "knows only the Watchdog alert, and that the servers are scraped."),
            {bundles::stackChart.title()}),
        .key = memberText(rules, "create") == "false" ? "" : "defaultRules"});
}

/// Moves the list `spec[field]` into a new Secret and replaces it with a reference, as the chart does.
void moveListToSecret(
    const HelmRelease& release, Node& spec, std::string_view field, const std::string& name, ManifestCluster& cluster)
{
    const auto* value = memberOf(&spec, field);
    if (value == nullptr || value->kind != Node::Kind::Sequence)
        return;
    const std::string secret = name + "-" + std::string(field);
    cluster.objects.push_back(makeFileObject(release, "Secret", secret, "file.yaml", *value));
    Node& reference = ensureMember(spec, field);
    reference = parseSnippetAt("{key: file.yaml}", reference);
    setScalar(ensureMember(reference, "name"), secret);
}

/// Fills in the chart's default selectors for rules, monitors, probes and scrape configs.
void setSelectors(const HelmRelease& release, Node& spec)
{
    for (const std::string kind : {"rule", "serviceMonitor", "podMonitor", "probe", "scrapeConfig"}) {
        if (memberOf(&spec, kind + "NamespaceSelector") == nullptr)
            ensureMember(spec, kind + "NamespaceSelector").kind = Node::Kind::Map;
        if (memberOf(&spec, kind + "Selector") != nullptr)
            continue;
        Node& selector = ensureMember(spec, kind + "Selector");
        selector.kind = Node::Kind::Map;
        if (memberText(&spec, kind + "SelectorNilUsesHelmValues") != "false")
            setScalar(ensureMember(ensureMember(selector, "matchLabels"), "release"), release.name);
    }
}

void addChartPrometheus(
    const HelmRelease& release, const std::string& name, const std::string& alertmanager, ManifestCluster& cluster)
{
    const Node values = valuesWithDefaults(release);
    const Node& server = mapOrEmpty(values, "prometheus");
    Node spec = mapOrEmpty(server, "prometheusSpec");
    const std::map<std::string, std::string> labels{
        {"app.kubernetes.io/name", "prometheus"}, {"operator.prometheus.io/name", name}};
    const std::string strength = memberText(&spec, "podAntiAffinity");
    const Node locationNode = replicasLocationNode(release, "prometheus", "prometheusSpec");
    for (yaml::Member& member : spec.members)
        if (member.key.text() == "storageSpec")
            member.key.scalar = "storage";
    normalizeOperatorSpec(spec);
    for (const std::string label : {"prometheusExternalLabelName", "replicaExternalLabelName"})
        if (isTrue(memberOf(&spec, label + "Clear")))
            setScalar(ensureMember(spec, label), "");
    setAntiAffinity(spec, strength, labels, memberText(&spec, "podAntiAffinityTopologyKey"));
    setSelectors(release, spec);
    moveListToSecret(release, spec, "additionalScrapeConfigs", name, cluster);
    moveListToSecret(release, spec, "additionalAlertRelabelConfigs", name, cluster);
    const bool sendsAlerts = !isTrue(memberOf(&server, "agentMode")) && !isTrue(memberOf(&spec, "disableAlerting"));
    if (const auto* endpoints = memberOf(&spec, "alertingEndpoints"); endpoints != nullptr && sendsAlerts) {
        Node list = *endpoints;
        ensureMember(ensureMember(spec, "alerting"), "alertmanagers") = std::move(list);
    } else if (!alertmanager.empty() && sendsAlerts) {
        Node& alerting = ensureMember(spec, "alerting");
        alerting = parseSnippetAt("{alertmanagers: [{name: alertmanager-operated, port: 9093}]}", spec);
        const auto prefix = memberText(memberAt(&values, "alertmanager.alertmanagerSpec"), "routePrefix");
        setScalar(ensureMember(ensureMember(alerting, "alertmanagers").items.front(), "pathPrefix"), prefix);
    }
    if (isTrue(memberAt(&server, "networkPolicy.enabled")))
        cluster.gaps.push_back({.reason = Gap::Reason::Skipped,
            .location = locationOf(keyNodeOf(server, "networkPolicy"), release.document.location.file),
            .text = I18n::tr(
                "HA Lab does not judge whether this policy lets Prometheus reach its targets and Alertmanagers."),
            .impact = AlertingImpact::Delivery});
    addChartBudget(release, server, labels, name, cluster);
    addChartResource(release, "Prometheus", name, locationNode, std::move(spec), cluster);

    const Node& service = mapOrEmpty(server, "service");
    const Node& serviceKey = keyNodeOf(server, "service");
    Node serviceSpec = parseSnippetAt("{selector: {}, ports: [{name: http-web, port: 9090}]}", serviceKey);
    for (const auto& [label, value] : labels)
        setScalar(ensureMember(ensureMember(serviceSpec, "selector"), label), value);
    addDefaults(serviceSpec, service);
    cluster.objects.push_back(makeChartObject(release, {}, "Service", name, serviceKey, std::move(serviceSpec)));
}

} // namespace

void installStackChart(const HelmRelease& release, ManifestCluster& cluster)
{
    const HelmRelease merged = mergeLayers(release, "prometheus.prometheusSpec.replicas");
    const Node& values = merged.values;
    const std::string name = stackFullName(merged);
    const bool hasAlertmanager = memberText(memberOf(&values, "alertmanager"), "enabled") != "false";
    const auto nameFor = [&](const char* server) {
        return isTrue(memberOf(&values, "cleanPrometheusOperatorObjectNames")) ? name : name + "-" + server;
    };
    const std::string alertmanager = hasAlertmanager ? nameFor("alertmanager") : "";
    if (hasAlertmanager) {
        addChartAlertmanager(mergeLayers(release, "alertmanager.alertmanagerSpec.replicas"), alertmanager, cluster);
        addChartConfiguration(release, alertmanager, cluster);
        addChartPolicy(mergeLayers(release, "alertmanager.networkPolicy.enabled"), alertmanager, cluster);
    }
    if (memberText(memberOf(&values, "prometheus"), "enabled") != "false")
        addChartPrometheus(merged, nameFor("prometheus"), alertmanager, cluster);
    const bool hasMap = memberOf(&values, "additionalPrometheusRulesMap") != nullptr;
    addChartRules(mergeLayers(release, hasMap ? "additionalPrometheusRulesMap" : "additionalPrometheusRules"), cluster);
    // The chart scrapes its own servers through ServiceMonitors.
    for (const auto* server : {"prometheus", "alertmanager"})
        cluster.objects.push_back(makeChartObject(merged, operatorGroup, "ServiceMonitor", name + "-" + server,
            keyNodeOf(values, server), parseSnippetAt("{endpoints: [{}]}", values)));
}

} // namespace halab::deploy::kubernetes
