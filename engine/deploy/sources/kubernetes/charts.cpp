// Identifies the chart of a release and passes its values to the matching emulation.

#include "deploy/sources/kubernetes/charts.h"

#include "base/text.h"
#include "base/words.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr std::array<std::string_view, 3> knownCharts{"kube-prometheus-stack", "alertmanager", "prometheus"};
/// Charts that deploy the same servers, but with different values.
constexpr std::array<std::string_view, 4> otherCharts{
    "kube-prometheus", "prometheus-operator", "rancher-monitoring", "victoria-metrics-k8s-stack"};

/// Returns true if the values are for one of Bitnami's charts, which have the same names but different keys.
bool isOfBitnami(const yaml::Node* values)
{
    constexpr std::array<std::string_view, 5> words{
        "podAntiAffinityPreset", "pdb", "containerPorts", "configuration", "image.registry"};
    return std::ranges::any_of(std::array<std::string_view, 3>{"", "server.", "alertmanager."}, [&](auto part) {
        const auto has = [&](std::string_view word) {
            return memberAt(values, std::string(part) + std::string(word)) != nullptr;
        };
        return std::ranges::count_if(words, has) > 1 ||
            memberText(memberAt(values, std::string(part) + "image"), "repository").starts_with("bitnami");
    });
}

/// Records maps with several `cluster.peer` keys in `ignored`, because only the last one reaches the command line.
void findRepeatedPeers(const yaml::Node& node, const std::string& file, std::vector<Ignored>& ignored)
{
    constexpr std::string_view peer = "cluster.peer";
    const auto isPeer = [&](const yaml::Member& one) { return one.key.text() == peer; };
    if (std::ranges::count_if(node.members, isPeer) > 1)
        ignored.push_back({.why = Ignored::Why::MapHoldsOnlyTheLast,
            .key = {.value = std::string(peer),
                .place = placeOf(std::ranges::find_if(node.members, isPeer)->key, file)},
            .about = {}});
    for (const auto& item : node.items)
        findRepeatedPeers(item, file, ignored);
    for (const auto& member : node.members)
        findRepeatedPeers(member.value, file, ignored);
}

/// Returns the supported chart of `release`, judging by its name or else its values, or an empty string.
std::string chartOfRelease(Release& release)
{
    if (auto known = knownChart(release.chart); !known.empty())
        return known;
    for (const Layer& layer : release.layers) {
        if (auto shown = chartOfValues(&layer.values); release.chart.empty() && !shown.empty())
            return shown;
        if (memberAt(&layer.values, "prometheus.prometheusSpec") == nullptr &&
            memberAt(&layer.values, "alertmanager.alertmanagerSpec") == nullptr)
            continue;
        release.version.clear();
        release.gaps.push_back({.why = Gap::Why::Assumed,
            .place = release.place,
            .text = Words::tr("By its values HA Lab takes this chart for kube-prometheus-stack.")});
        return std::string(knownCharts.front());
    }
    return {};
}

/// Returns a release for `subchart` that has only the subchart's values.
Release releaseOfPart(Release release, const Part& part)
{
    release.chart = part.chart;
    release.version = part.version;
    for (Layer& layer : release.layers)
        layer.values = yaml::Node(mapIn(layer.values, part.key));
    std::erase_if(release.layers, [](const Layer& layer) { return layer.values.isNull(); });
    return release;
}

/// Adds the objects in `extraManifests`, which the chart applies unchanged.
void addExtraObjects(const Release& release, Cluster& cluster)
{
    const auto* all = memberOf(&release.values, "extraManifests");
    std::vector<yaml::Node> objects = itemsOf(all);
    if (all != nullptr)
        for (const auto& member : all->members)
            objects.push_back(member.value);
    for (const yaml::Node& object : objects) {
        Document document = release.document;
        document.root = std::make_shared<const yaml::Node>(object);
        if (object.kind == yaml::Node::Kind::Scalar)
            document = embeddedDocument(release.document, object);
        if (!document.root)
            cluster.leaveOut(Gap::Why::PassedOver, placeOf(object, document.place.file),
                Words::tr("This manifest is a template, which HA Lab does not render."));
        for (Manifest& one : manifestsOf(document)) {
            one.files = filesOf(one);
            one.document = nullptr; // `document` is about to go out of scope
            if (one.nameSpace.empty())
                one.nameSpace = release.nameSpace;
            cluster.objects.push_back(std::move(one));
        }
    }
}

/// Installs one chart without regard to `subcharts`, or records a gap if it is a known unsupported chart.
void installOne(Release release, Cluster& cluster, std::vector<Ignored>& ignored)
{
    const std::string given(fileNameOf(release.chart));
    release.chart = chartOfRelease(release);
    const bool isStack = release.chart == knownCharts.front();
    const bool isBitnamis = !release.chart.empty() && !isStack &&
        std::ranges::any_of(release.layers, [](const Layer& layer) { return isOfBitnami(&layer.values); });
    if (isBitnamis || (!isStack && std::ranges::find(otherCharts, given) != otherCharts.end()))
        cluster.gaps.push_back({.why = Gap::Why::PassedOver,
            .place = release.place,
            .text = filled(Words::tr("HA Lab does not know the chart %1. To check its Prometheus or Alertmanager, "
                                     "render it with helm template."),
                {(isBitnamis ? "bitnami/" + release.chart : given)})});
    if (release.chart.empty() || isBitnamis)
        return;
    if (release.name.empty())
        release.name = release.chart;
    for (Layer& layer : release.layers) {
        findRepeatedPeers(layer.values, layer.document.place.file, ignored);
        if (isStack)
            putRight(layer.document.place.file, layer.values, ignored);
    }
    cluster.gaps.insert(cluster.gaps.end(), release.gaps.begin(), release.gaps.end());
    if (isStack)
        installStack(release, cluster);
    else if (release.chart == "alertmanager")
        installAlertmanager(placedAt(release, "config.route"), cluster);
    else
        installPrometheus(placedAt(release, "alertmanager.config.route"), cluster);
    addExtraObjects(placedAt(release, "extraManifests"), cluster);
}

} // namespace

std::string knownChart(std::string_view name)
{
    const auto last = fileNameOf(name);
    return std::ranges::find(knownCharts, last) != knownCharts.end() ? std::string(last) : std::string();
}

std::string chartOfValues(const yaml::Node* values)
{
    const auto has = [&](std::string_view path) { return memberAt(values, path) != nullptr; };
    if (has("prometheus.prometheusSpec") || has("alertmanager.alertmanagerSpec") || has("prometheusSpec") ||
        has("alertmanagerSpec") || has("alertmanager.alertManagerSpec") || has("additionalPrometheusRulesMap") ||
        has("alertmanager.stringConfig") || has("defaultRules") || has("prometheusOperator"))
        return "kube-prometheus-stack";
    // VictoriaMetrics charts also have a `server` key, but with `datasource` or `scrape`.
    const bool isOfOthers = has("server.datasource") || has("server.scrape") || isOfBitnami(values);
    const bool isBesideAlertmanager =
        has("alertmanager.config") || has("alertmanager.replicaCount") || has("alertmanager.persistence");
    if (has("server") && !isOfOthers &&
        (has("serverFiles") || has("prometheus-node-exporter") || has("prometheus-pushgateway") ||
            has("configmapReload.prometheus") || has("server.global") || isBesideAlertmanager))
        return "prometheus";
    const bool isOfAlertmanager = has("config.route") || has("config.receivers");
    if (isOfAlertmanager && !isOfOthers && (has("replicaCount") || has("persistence") || has("extraArgs")))
        return "alertmanager";
    return {};
}

void install(Release release, Cluster& cluster, std::vector<Ignored>& ignored)
{
    const std::string stack(knownCharts.front());
    const auto hasStack = [&](const Layer& layer) { return memberOf(&layer.values, stack) != nullptr; };
    if (release.parts.empty() && knownChart(release.chart).empty() && std::ranges::any_of(release.layers, hasStack))
        release.parts = {{.chart = stack, .key = stack, .version = {}}};
    for (const Part& part : release.parts) {
        Release one = releaseOfPart(release, part);
        const Release whole = placedAt(one, {});
        if (memberText(&whole.values, "enabled") != "false")
            installOne(std::move(one), cluster, ignored);
    }
    if (release.parts.empty())
        installOne(std::move(release), cluster, ignored);
}

} // namespace halab::deploy::kubernetes
