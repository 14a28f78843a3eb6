// Emulates the kube-prometheus-stack chart, which creates prometheus-operator resources. The defaults are those of
// version 88.5.3.

#include "base/words.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/operator.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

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

/// Placeholders that replace the defaults when values that were not read may override them.
constexpr std::string_view unknownDefaults = R"(
prometheus:
  podDisruptionBudget: {enabled: true, minAvailable: "{{ }}"}
  service: {sessionAffinity: ClientIP}
  prometheusSpec: {replicas: "{{ }}", storageSpec: "{{ }}", podAntiAffinity: "{{ }}"}
alertmanager:
  podDisruptionBudget: {enabled: true, minAvailable: "{{ }}"}
  alertmanagerSpec: {replicas: "{{ }}", storage: "{{ }}", podAntiAffinity: "{{ }}"}
)";

constexpr std::string_view watchdog = R"(
groups:
- name: general.rules
  rules:
  - {alert: Watchdog, expr: vector(1), labels: {severity: none}}
)";

/// Returns true if this chart version enables pod anti-affinity by default, as it does since 65.5.1. An unknown version
/// counts as recent.
bool keepsPodsApart(std::string_view version)
{
    constexpr Version since{.major = 65, .minor = 5, .patch = 1};
    version.remove_prefix(
        std::min(version.find_first_not_of("v=~^ "), version.size())); // these prefixes keep the major version
    Version written;
    const auto* at = version.data();
    const auto* const end = at + version.size();
    int count = 0;
    for (int* const part : {&written.major, &written.minor, &written.patch}) {
        const auto [stop, error] = std::from_chars(at, end, *part);
        if (error != std::errc{})
            break;
        ++count;
        at = stop == end ? end : stop + 1;
    }
    return count == 0 || (count < 3 && written.major == since.major) || written >= since;
}

/// Returns the base name of the chart's objects, like its `fullname` template.
std::string fullName(const Release& release)
{
    constexpr std::size_t lengthMax = 26;
    std::string given = memberText(&release.values, "fullnameOverride");
    if (!given.empty())
        return given;
    const std::string over = memberText(&release.values, "nameOverride");
    const std::string chart = over.empty() ? "kube-prometheus-stack" : over;
    const bool isNamed = release.name.find(chart) != std::string::npos;
    std::string out = (isNamed ? release.name : release.name + "-" + chart).substr(0, lengthMax);
    while (out.ends_with('-'))
        out.pop_back();
    return out;
}

/// Converts the chart's `image` map to the operator's `image` and `version`, and removes empty values.
void tidySpec(Node& spec)
{
    const std::string tag = memberText(memberOf(&spec, "image"), "tag");
    const std::string repository = memberText(memberOf(&spec, "image"), "repository");
    std::erase_if(
        spec.members, [](const yaml::Member& one) { return one.key.text() == "image" || !isGiven(&one.value); });
    if (!repository.empty())
        setText(memberFor(spec, "image"), repository + (tag.empty() ? "" : ":" + tag));
    if (!tag.empty() && memberOf(&spec, "version") == nullptr) // a custom image's tag may not be the version
        setText(memberFor(spec, "version"), tag);
}

/// Adds an operator resource with the `chart` label that identifies the chart.
void addChartResource(const Release& release, std::string_view kind, const std::string& name, const Node& where,
    Node spec, Cluster& cluster)
{
    cluster.objects.push_back(madeObject(release, operatorGroup, kind, name, where, std::move(spec)));
    cluster.objects.back().labels["chart"] = release.chart + (release.areDefaultsKnown ? "-" + release.version : "");
}

void addBudget(const Release& release, const Node& server, const std::map<std::string, std::string>& labels,
    const std::string& name, Cluster& cluster)
{
    const auto* budget = memberOf(&server, "podDisruptionBudget");
    if (!isTrue(memberOf(budget, "enabled")))
        return;
    Node spec = *budget;
    std::erase_if(
        spec.members, [](const yaml::Member& one) { return one.key.text() == "enabled" || !isGiven(&one.value); });
    for (const auto& [label, value] : labels)
        setText(memberFor(memberFor(memberFor(spec, "selector"), "matchLabels"), label), value);
    cluster.objects.push_back(madeObject(release, "policy", "PodDisruptionBudget", name, *budget, std::move(spec)));
}

/// Returns the node that findings about the replica count point to: the `replicas` value if set, otherwise the server's
/// key.
const Node& placeFor(const Release& release, const std::string& server, const std::string& spec)
{
    const auto* replicas = memberAt(&release.values, server + "." + spec + ".replicas");
    return replicas != nullptr ? *replicas : keyIn(release.values, server);
}

/// Returns the release's values merged with the chart's defaults.
Node withDefaults(const Release& release)
{
    Node values = release.values;
    if (!release.areDefaultsKnown)
        addDefaults(values, written(unknownDefaults, values));
    Node defaults = written(stackDefaults, values);
    if (!keepsPodsApart(release.version))
        for (const std::string server : {"prometheus", "alertmanager"})
            setText(memberFor(memberFor(memberFor(defaults, server), server + "Spec"), "podAntiAffinity"), "");
    addDefaults(values, defaults);
    if (!release.areDefaultsKnown && memberAt(&release.values, "alertmanager.config") == nullptr)
        std::erase_if(
            memberFor(values, "alertmanager").members, [](const auto& one) { return one.key.text() == "config"; });
    return values;
}

/// Adds the Secret that holds alertmanager.yaml and its templates.
void addChartConfiguration(const Release& all, const std::string& name, Cluster& cluster)
{
    const auto countOf = [&](std::string_view path) {
        return std::ranges::count_if(
            all.layers, [&](const Layer& layer) { return isGiven(memberAt(&layer.values, path)); });
    };
    const bool isText = countOf("alertmanager.stringConfig") > 0;
    const Release release = placedAt(all, isText ? "alertmanager.stringConfig" : "alertmanager.config.route");
    const Node values = withDefaults(release);
    const Node& server = mapIn(values, "alertmanager");
    const auto* config = memberOf(&server, isText ? "stringConfig" : "config");
    if (isTrue(memberAt(&server, "alertmanagerSpec.useExistingSecret")) || !isGiven(config))
        return;
    Manifest secret = madeFile(release, "Secret", "alertmanager-" + name, "alertmanager.yaml", *config);
    if (countOf("alertmanager.config") > 1) // merged from several files
        secret.files["alertmanager.yaml"].source.clear();
    for (const auto& [key, text] : mapIn(server, "templateFiles").members)
        secret.files[key.scalar] = embeddedDocument(release.document, text);
    cluster.objects.push_back(std::move(secret));
}

/// Adds the NetworkPolicy of templates/alertmanager/networkpolicy.yaml. It admits peers only if `service.clusterPort`
/// is set, which has no default, and then only over TCP. The rules for the web port are omitted, because they do not
/// affect gossip.
void addChartPolicy(const Release& release, const std::string& name, Cluster& cluster)
{
    const Node values = withDefaults(release);
    const Node& server = mapIn(values, "alertmanager");
    const Node& policy = mapIn(server, "networkPolicy");
    if (!isTrue(memberOf(&policy, "enabled")))
        return;
    const Node& where = keyIn(server, "networkPolicy");
    Node spec = written(
        "{podSelector: {matchLabels: {app.kubernetes.io/name: alertmanager}}, policyTypes: [], ingress: []}", where);
    memberFor(spec, "policyTypes").items = itemsOf(memberOf(&policy, "policyTypes"));
    auto& rules = memberFor(spec, "ingress").items;
    rules = itemsOf(memberOf(&policy, "additionalIngress"));
    if (const auto* port = memberAt(&server, "service.clusterPort");
        isGiven(port) && isTrue(memberOf(&policy, "enableClusterRules"))) {
        rules.insert(rules.begin(),
            written(
                "{from: [{podSelector: {matchLabels: {app.kubernetes.io/name: alertmanager}}}], ports: [{}]}", where));
        setText(memberFor(memberFor(rules.front(), "ports").items.front(), "port"), port->scalar);
    }
    if (const auto* egress = memberAt(&policy, "egress.rules");
        egress != nullptr && isTrue(memberAt(&policy, "egress.enabled")))
        memberFor(spec, "egress") = *egress;
    cluster.objects.push_back(madeObject(release, "networking.k8s.io", "NetworkPolicy", name, where, std::move(spec)));
}

void addChartAlertmanager(const Release& release, const std::string& name, Cluster& cluster)
{
    const Node values = withDefaults(release);
    const Node& server = mapIn(values, "alertmanager");
    Node spec = mapIn(server, "alertmanagerSpec");
    const std::map<std::string, std::string> labels{{"app.kubernetes.io/name", "alertmanager"}, {"alertmanager", name}};
    const std::string strength = memberText(&spec, "podAntiAffinity");
    const Node where = placeFor(release, "alertmanager", "alertmanagerSpec");
    tidySpec(spec);
    std::erase_if(spec.members, [](const yaml::Member& one) { // the chart uses false for "not set"
        return one.key.text() == "clusterAdvertiseAddress" && one.value.scalar == "false";
    });
    setAntiAffinity(spec, strength, labels, memberText(&spec, "podAntiAffinityTopologyKey"));
    for (const auto* selector : {"alertmanagerConfigSelector", "alertmanagerConfigNamespaceSelector"})
        if (memberOf(&spec, selector) == nullptr)
            memberFor(spec, selector).kind = Node::Kind::Map;
    addBudget(release, server, labels, name, cluster);
    addChartResource(release, "Alertmanager", name, where, std::move(spec), cluster);
}

void addChartRules(const Release& release, Cluster& cluster)
{
    const Node& values = release.values;
    const auto add = [&](const std::string& name, const Node& where, const Node& spec) {
        Manifest rule = madeObject(release, operatorGroup, "PrometheusRule", name, where, spec);
        rule.labels.merge(textsOf(memberOf(&spec, "additionalLabels")));
        cluster.objects.push_back(std::move(rule));
    };
    if (const auto* map = memberOf(&values, "additionalPrometheusRulesMap"))
        for (const auto& [key, value] : map->members)
            add(key.scalar, key, value);
    for (const auto& item : itemsOf(memberOf(&values, "additionalPrometheusRules")))
        add(memberText(&item, "name"), item, item);
    const auto* rules = memberOf(&values, "defaultRules");
    const bool isLeftOut = memberText(rules, "create") == "false" ||
        memberText(memberOf(rules, "rules"), "general") == "false" || isTrue(memberAt(rules, "disabled.Watchdog"));
    if (!isLeftOut)
        add("general.rules", values, written(watchdog, values));
    cluster.gaps.push_back({.why = Gap::Why::PassedOver,
        .place = release.place,
        .text = Words::tr("HA Lab takes the defaults of kube-prometheus-stack 88.5.3. Of the chart's own rules and "
                          "scrape jobs it knows only the Watchdog alert, and that the servers are scraped."),
        .key = memberText(rules, "create") == "false" ? "" : "defaultRules"});
}

/// Moves the list `spec[field]` into a new Secret and replaces it with a reference, as the chart does.
void setFile(const Release& release, Node& spec, std::string_view field, const std::string& name, Cluster& cluster)
{
    const auto* value = memberOf(&spec, field);
    if (value == nullptr || value->kind != Node::Kind::Sequence)
        return;
    const std::string secret = name + "-" + std::string(field);
    cluster.objects.push_back(madeFile(release, "Secret", secret, "file.yaml", *value));
    Node& reference = memberFor(spec, field);
    reference = written("{key: file.yaml}", reference);
    setText(memberFor(reference, "name"), secret);
}

/// Fills in the chart's default selectors for rules, monitors, probes and scrape configs.
void setSelectors(const Release& release, Node& spec)
{
    for (const std::string what : {"rule", "serviceMonitor", "podMonitor", "probe", "scrapeConfig"}) {
        if (memberOf(&spec, what + "NamespaceSelector") == nullptr)
            memberFor(spec, what + "NamespaceSelector").kind = Node::Kind::Map;
        if (memberOf(&spec, what + "Selector") != nullptr)
            continue;
        Node& selector = memberFor(spec, what + "Selector");
        selector.kind = Node::Kind::Map;
        if (memberText(&spec, what + "SelectorNilUsesHelmValues") != "false")
            setText(memberFor(memberFor(selector, "matchLabels"), "release"), release.name);
    }
}

void addChartPrometheus(
    const Release& release, const std::string& name, const std::string& alertmanager, Cluster& cluster)
{
    const Node values = withDefaults(release);
    const Node& server = mapIn(values, "prometheus");
    Node spec = mapIn(server, "prometheusSpec");
    const std::map<std::string, std::string> labels{
        {"app.kubernetes.io/name", "prometheus"}, {"operator.prometheus.io/name", name}};
    const std::string strength = memberText(&spec, "podAntiAffinity");
    const Node where = placeFor(release, "prometheus", "prometheusSpec");
    for (yaml::Member& member : spec.members)
        if (member.key.text() == "storageSpec")
            member.key.scalar = "storage";
    tidySpec(spec);
    for (const std::string label : {"prometheusExternalLabelName", "replicaExternalLabelName"})
        if (isTrue(memberOf(&spec, label + "Clear")))
            setText(memberFor(spec, label), "");
    setAntiAffinity(spec, strength, labels, memberText(&spec, "podAntiAffinityTopologyKey"));
    setSelectors(release, spec);
    setFile(release, spec, "additionalScrapeConfigs", name, cluster);
    setFile(release, spec, "additionalAlertRelabelConfigs", name, cluster);
    if (const auto* endpoints = memberOf(&spec, "alertingEndpoints")) {
        Node list = *endpoints;
        memberFor(memberFor(spec, "alerting"), "alertmanagers") = std::move(list);
    } else if (!alertmanager.empty()) {
        Node& alerting = memberFor(spec, "alerting");
        alerting = written("{alertmanagers: [{name: alertmanager-operated, port: 9093}]}", spec);
        const auto prefix = memberText(memberAt(&values, "alertmanager.alertmanagerSpec"), "routePrefix");
        setText(memberFor(memberFor(alerting, "alertmanagers").items.front(), "pathPrefix"), prefix);
    }
    if (isTrue(memberAt(&server, "networkPolicy.enabled")))
        cluster.gaps.push_back({.why = Gap::Why::PassedOver,
            .place = placeOf(keyIn(server, "networkPolicy"), release.document.place.file),
            .text = Words::tr(
                "HA Lab does not judge whether this policy lets Prometheus reach its targets and Alertmanagers.")});
    addBudget(release, server, labels, name, cluster);
    addChartResource(release, "Prometheus", name, where, std::move(spec), cluster);

    const Node& service = mapIn(server, "service");
    const Node& place = keyIn(server, "service");
    Node front = written("{selector: {}, ports: [{name: http-web, port: 9090}]}", place);
    for (const auto& [label, value] : labels)
        setText(memberFor(memberFor(front, "selector"), label), value);
    addDefaults(front, service);
    cluster.objects.push_back(madeObject(release, {}, "Service", name, place, std::move(front)));
}

} // namespace

void installStack(const Release& release, Cluster& cluster)
{
    const Release whole = placedAt(release, "prometheus.prometheusSpec.replicas");
    const Node& values = whole.values;
    const std::string name = fullName(whole);
    const bool hasAlertmanager = memberText(memberOf(&values, "alertmanager"), "enabled") != "false";
    const auto nameFor = [&](const char* server) {
        return isTrue(memberOf(&values, "cleanPrometheusOperatorObjectNames")) ? name : name + "-" + server;
    };
    const std::string alertmanager = hasAlertmanager ? nameFor("alertmanager") : "";
    if (hasAlertmanager) {
        addChartAlertmanager(placedAt(release, "alertmanager.alertmanagerSpec.replicas"), alertmanager, cluster);
        addChartConfiguration(release, alertmanager, cluster);
        addChartPolicy(placedAt(release, "alertmanager.networkPolicy.enabled"), alertmanager, cluster);
    }
    if (memberText(memberOf(&values, "prometheus"), "enabled") != "false")
        addChartPrometheus(whole, nameFor("prometheus"), alertmanager, cluster);
    const bool hasMap = memberOf(&values, "additionalPrometheusRulesMap") != nullptr;
    addChartRules(placedAt(release, hasMap ? "additionalPrometheusRulesMap" : "additionalPrometheusRules"), cluster);
    // The chart scrapes its own servers through ServiceMonitors.
    for (const auto* server : {"prometheus", "alertmanager"})
        cluster.objects.push_back(madeObject(whole, operatorGroup, "ServiceMonitor", name + "-" + server,
            keyIn(values, server), written("{endpoints: [{}]}", values)));
}

} // namespace halab::deploy::kubernetes
