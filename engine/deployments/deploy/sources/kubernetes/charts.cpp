// Identifies the chart of a release and passes its values to the matching emulation.

#include "deploy/sources/kubernetes/charts.h"

#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "deploy/fields/tables.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/rendering.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr std::array<std::string_view, 3> supportedCharts{"kube-prometheus-stack", "alertmanager", "prometheus"};
/// Charts that also deploy Prometheus or Alertmanager, but whose values are structured differently from those of the
/// supported charts.
constexpr std::array<std::string_view, 4> unsupportedCharts{
    "kube-prometheus", "prometheus-operator", "rancher-monitoring", "victoria-metrics-k8s-stack"};

/// Returns true if the values are for one of Bitnami's charts, which are named like the supported charts but use
/// different keys.
bool areBitnamiValues(const yaml::Node* values)
{
    constexpr std::array<std::string_view, 5> bitnamiKeys{
        "podAntiAffinityPreset", "pdb", "containerPorts", "configuration", "image.registry"};
    return std::ranges::any_of(std::array<std::string_view, 3>{"", "server.", "alertmanager."}, [&](auto prefix) {
        const auto has = [&](std::string_view key) {
            return memberAt(values, std::string(prefix) + std::string(key)) != nullptr;
        };
        return std::ranges::count_if(bitnamiKeys, has) > 1 ||
            memberText(memberAt(values, std::string(prefix) + "image"), "repository").starts_with("bitnami");
    });
}

/// Records maps with several `cluster.peer` keys in `ignored`, because only the last one reaches the command line.
void findRepeatedPeers(const yaml::Node& root, const std::string& file, std::vector<IgnoredSetting>& ignored)
{
    yaml::forEachNode(root, [&](const yaml::Node& node) {
        constexpr std::string_view peer = "cluster.peer";
        const auto isPeer = [&](const yaml::Member& member) { return member.key.text() == peer; };
        if (std::ranges::count_if(node.members, isPeer) > 1)
            ignored.push_back({.reason = IgnoredSetting::Reason::DuplicateMapKey,
                .key = {.value = std::string(peer),
                    .location = locationOf(std::ranges::find_if(node.members, isPeer)->key, file)},
                .subject = {}});
    });
}

/// Returns the name of the supported chart that `release` installs, or an empty string. Identifies the chart by its
/// name, or else by the release's values. An unknown chart with the values of kube-prometheus-stack is treated as that
/// chart. In that case, records the assumption in `release.gaps` and clears `release.version`.
std::string chartOfRelease(HelmRelease& release)
{
    if (auto known = supportedChartName(release.chart); !known.empty())
        return known;
    for (const ValuesLayer& layer : release.layers) {
        if (auto detected = detectChart(&layer.values); release.chart.empty() && !detected.empty())
            return detected;
        if (memberAt(&layer.values, "prometheus.prometheusSpec") == nullptr &&
            memberAt(&layer.values, "alertmanager.alertmanagerSpec") == nullptr)
            continue;
        release.version.clear();
        release.gaps.push_back({.reason = Gap::Reason::Assumed,
            .location = release.location,
            .text = I18n::tr("By its values HA Lab takes this chart for kube-prometheus-stack.")});
        return std::string(supportedCharts.front());
    }
    return {};
}

/// Converts the Helm `release` of a parent chart into a release of its `subchart`. The result keeps only the values
/// under the subchart's key.
HelmRelease subchartRelease(HelmRelease release, const Subchart& subchart)
{
    release.chart = subchart.chart;
    release.version = subchart.version;
    release.repository = subchart.repository;
    for (ValuesLayer& layer : release.layers)
        layer.values = yaml::Node(mapOrEmpty(layer.values, subchart.valuesKey));
    std::erase_if(release.layers, [](const ValuesLayer& layer) { return layer.values.isNull(); });
    return release;
}

/// Adds the objects in `extraManifests`, which the chart applies unchanged.
void addExtraObjects(const HelmRelease& release, ManifestCluster& cluster)
{
    const auto* extraManifests = memberOf(&release.values, "extraManifests");
    std::vector<yaml::Node> objects = itemsOf(extraManifests);
    if (extraManifests != nullptr)
        for (const auto& member : extraManifests->members)
            objects.push_back(member.value);
    for (const yaml::Node& object : objects) {
        SourceDocument document = release.document;
        document.root = std::make_shared<const yaml::Node>(object);
        if (object.kind == yaml::Node::Kind::Scalar)
            document = embeddedDocument(release.document, object);
        if (!document.root)
            cluster.markIncomplete(Gap::Reason::Skipped, locationOf(object, document.location.file),
                I18n::tr("This manifest is a template, which HA Lab does not render."));
        for (Manifest& manifest : manifestsOf(document)) {
            manifest.files = filesOf(manifest);
            manifest.document = nullptr; // `document` is about to go out of scope
            if (manifest.nameSpace.empty())
                manifest.nameSpace = release.nameSpace;
            cluster.objects.push_back(std::move(manifest));
        }
    }
}

/// Returns `values` without the operator's instance selectors that select the servers of this release, which the chart
/// labels with the release's name. If the files do not name the release, such a selector is taken to name it.
yaml::Node withoutOwnInstanceSelectors(yaml::Node values, const HelmRelease& release)
{
    static const Regex anyRelease = *Regex::compile("^release=[a-z0-9.-]+$");
    const auto selectsOwnServers = [&](const yaml::Member& member) {
        const auto& [key, selector] = member;
        return key.scalar.ends_with("InstanceSelector") &&
            (release.name == release.chart ? anyRelease.matches(selector.scalar)
                                           : selector.scalar == "release=" + release.name);
    };
    for (auto& [key, value] : values.members)
        if (key.scalar == "prometheusOperator")
            std::erase_if(value.members, selectsOwnServers);
    return values;
}

/// Records the values that may change alerting in a way that the emulated charts do not follow.
void addUnemulatedValueGaps(const HelmRelease& release, ManifestCluster& cluster)
{
    const FieldTable& table = release.chart == supportedCharts.front() ? fields::stackChart()
        : release.chart == "prometheus"                                ? fields::prometheusChart()
                                                                       : fields::alertmanagerChart();
    for (const ValuesLayer& layer : release.layers) {
        const yaml::Node values = withoutOwnInstanceSelectors(layer.values, release);
        std::ranges::move(table.findGaps(&values, layer.document.location.file), std::back_inserter(cluster.gaps));
    }
}

/// Adds the objects of one Helm chart to `cluster`, ignoring `release.subcharts`. If the chart is known to be
/// unsupported, records it as skipped in `cluster.gaps` instead.
void installSingleChart(HelmRelease release, ManifestCluster& cluster, std::vector<IgnoredSetting>& ignored)
{
    const std::string requestedChart(fileNameOf(release.chart));
    release.chart = chartOfRelease(release);
    const bool isStack = release.chart == supportedCharts.front();
    // Other makers use the names of the two small charts, too.
    const bool isOfOtherMaker = !release.chart.empty() && !isStack &&
        (release.repository.empty() ? std::ranges::any_of(release.layers,
                                          [](const ValuesLayer& layer) { return areBitnamiValues(&layer.values); })
                                    : !release.repository.contains("prometheus-community"));
    const std::string maker =
        release.repository.empty() ? "bitnami" : std::string(fileNameOf(normalizePath(release.repository)));
    if (isOfOtherMaker || (!isStack && std::ranges::contains(unsupportedCharts, requestedChart)))
        cluster.gaps.push_back({.reason = Gap::Reason::Skipped,
            .location = release.location,
            .text = formatText(I18n::tr("HA Lab does not know the chart %1. To check its Prometheus or Alertmanager, "
                                        "render it with helm template."),
                {(isOfOtherMaker ? maker + "/" + release.chart : requestedChart)})});
    if (release.chart.empty() || isOfOtherMaker)
        return;
    if (release.name.empty())
        release.name = release.chart;
    for (const ValuesLayer& layer : release.layers)
        if (const std::string nameSpace = memberText(&layer.values, "namespaceOverride"); isStack && !nameSpace.empty())
            release.nameSpace = nameSpace;
    for (ValuesLayer& layer : release.layers) {
        findRepeatedPeers(layer.values, layer.document.location.file, ignored);
        if (isStack)
            fixMisplacedValues(layer.document.location.file, layer.values, ignored);
    }
    if (isStack)
        findIgnoredRuleLists(release, ignored);
    cluster.gaps.append_range(release.gaps);
    addUnemulatedValueGaps(release, cluster);
    if (isStack)
        installStackChart(release, cluster);
    else if (release.chart == "alertmanager")
        installAlertmanagerChart(mergeLayers(release, "config.route"), cluster);
    else
        installPrometheusChart(mergeLayers(release, "alertmanager.config.route"), cluster);
    addExtraObjects(mergeLayers(release, "extraManifests"), cluster);
}

/// Returns the chart argument of `helm template`, or an empty string if the release does not concern the servers.
std::string chartReferenceOf(const DeploymentInput& input, HelmRelease release)
{
    if (!release.chartFile.empty()) {
        const std::string folder = folderOf(release.chartFile);
        if (release.subcharts.empty() && !hasServerTemplates(input, folder))
            return {};
        return folder.starts_with('/') ? folder : "./" + folder;
    }
    if (release.chart.contains('/'))
        return mentionsServers(fileNameOf(release.chart)) ? release.chart : std::string();
    const std::string chart = chartOfRelease(release);
    return chart.empty() ? chart : "prometheus-community/" + chart;
}

/// Adds the objects that the real Helm makes of `release`. Returns false if it was not run, or if it failed.
bool renderRelease(DeploymentInput& input, const HelmRelease& release, ManifestCluster& cluster)
{
    const std::string chart = input.options.render ? chartReferenceOf(input, release) : std::string();
    if (chart.empty())
        return false;
    RenderCommand command{
        .arguments = {"--skip-tests", "--values=-"}, .standardInput = toBlockYaml(mergeLayers(release, {}).values)};
    if (!release.nameSpace.empty())
        command.arguments.push_back("--namespace=" + release.nameSpace);
    if (!release.version.empty())
        command.arguments.push_back("--version=" + release.version);
    for (const SourceValue& setting : release.unappliedSettings)
        command.arguments.push_back(setting.value);
    command.arguments.insert(command.arguments.end(), {"--", release.name.empty() ? "release" : release.name, chart});
    const std::string output = renderFile(input, release.location.file, command);
    if (output.empty())
        return false;
    const std::size_t first = cluster.objects.size();
    cluster.addObjectsOfFile(input, output);
    for (Manifest& manifest : std::span(cluster.objects).subspan(first)) {
        if (manifest.nameSpace.empty())
            manifest.nameSpace = release.nameSpace;
        if (release.subcharts.size() == 1)
            manifest.subchartKey = release.subcharts.front().valuesKey;
    }
    cluster.gaps.append_range(release.gaps);
    return true;
}

} // namespace

bool hasServerTemplates(const DeploymentInput& input, const std::string& folder)
{
    static const Regex server =
        *Regex::compile(R"((?m)^kind: (Prometheus|Alertmanager)$|(prometheus|alertmanager)\.ya?ml)");
    const std::string templates = resolvePath(folder, "templates") + "/";
    for (auto it = input.files.lower_bound(templates); it != input.files.end() && it->first.starts_with(templates);
         ++it)
        if (server.matches(it->second))
            return true;
    return false;
}

std::string supportedChartName(std::string_view name)
{
    const auto chartName = fileNameOf(name);
    return std::ranges::contains(supportedCharts, chartName) ? std::string(chartName) : std::string();
}

std::string detectChart(const yaml::Node* values)
{
    const auto has = [&](std::string_view path) { return memberAt(values, path) != nullptr; };
    if (has("prometheus.prometheusSpec") || has("alertmanager.alertmanagerSpec") || has("prometheusSpec") ||
        has("alertmanagerSpec") || has("alertmanager.alertManagerSpec") || has("additionalPrometheusRulesMap") ||
        has("alertmanager.stringConfig") || has("defaultRules") || has("prometheusOperator"))
        return "kube-prometheus-stack";
    // VictoriaMetrics charts also have a `server` key, but with `datasource` or `scrape`.
    const bool isOtherVendor = has("server.datasource") || has("server.scrape") || areBitnamiValues(values);
    const bool hasAlertmanagerValues =
        has("alertmanager.config") || has("alertmanager.replicaCount") || has("alertmanager.persistence");
    if ((has("server") || has("serverFiles")) && !isOtherVendor &&
        (has("serverFiles") || has("prometheus-node-exporter") || has("prometheus-pushgateway") ||
            has("configmapReload.prometheus") || has("server.global") || hasAlertmanagerValues))
        return "prometheus";
    const bool hasAlertmanagerConfig = has("config.route") || has("config.receivers");
    if (hasAlertmanagerConfig && !isOtherVendor && (has("replicaCount") || has("persistence") || has("extraArgs")))
        return "alertmanager";
    return {};
}

void installRelease(DeploymentInput& input, HelmRelease release, ManifestCluster& cluster)
{
    if (renderRelease(input, release, cluster))
        return;
    for (const SourceValue& setting : release.unappliedSettings) {
        const auto parts = splitAt(setting.value, '='); // the flag, the key, and a value that may be secret
        release.gaps.push_back(notEmulatedGap(
            parts.at(0) + " " + parts.at(1).substr(0, parts.at(1).find('{')), setting.location, ServerAspect::Other));
    }
    auto& ignored = input.deployment.ignoredSettings;
    const std::string stack(supportedCharts.front());
    const auto hasStack = [&](const ValuesLayer& layer) { return memberOf(&layer.values, stack) != nullptr; };
    if (release.subcharts.empty() && supportedChartName(release.chart).empty() &&
        std::ranges::any_of(release.layers, hasStack))
        release.subcharts = {{.chart = stack, .valuesKey = stack, .version = {}}};
    for (const Subchart& subchart : release.subcharts) {
        HelmRelease subRelease = subchartRelease(release, subchart);
        const HelmRelease merged = mergeLayers(subRelease, {});
        const std::size_t first = cluster.objects.size();
        if (memberText(&merged.values, "enabled") != "false")
            installSingleChart(std::move(subRelease), cluster, ignored);
        for (Manifest& manifest : std::span(cluster.objects).subspan(first))
            manifest.subchartKey = subchart.valuesKey;
    }
    if (release.subcharts.empty())
        installSingleChart(std::move(release), cluster, ignored);
}

} // namespace halab::deploy::kubernetes
