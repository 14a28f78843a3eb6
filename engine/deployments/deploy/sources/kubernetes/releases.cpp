// Reads the objects that install a chart: Flux HelmReleases, Argo CD Applications, k3s HelmCharts, and the `helmCharts`
// of a kustomization.

#include "base/i18n.h"
#include "deploy/fields/field_table.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/generator.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Adds the manifest's inline Helm `values` to `release` as the layer with the highest priority. `values` may be a map
/// or a string that contains YAML.
void addInlineValues(HelmRelease& release, const Manifest& manifest, const yaml::Node* values)
{
    if (values != nullptr && values->kind == yaml::Node::Kind::Scalar)
        addLayer(release, embeddedDocument(*manifest.document, *values), manifest.kind + " " + manifest.name);
    else if (values != nullptr && values->kind == yaml::Node::Kind::Map)
        release.layers.push_back({.document = *manifest.document, .values = *values});
}

HelmRelease makeHelmRelease(const Manifest& manifest, std::string chart, std::string version, const std::string& name,
    const std::string& nameSpace)
{
    HelmRelease out;
    out.chart = std::move(chart);
    out.version = std::move(version);
    out.name = name.empty() ? manifest.name : name;
    out.nameSpace = nameSpace.empty() ? manifest.nameSpace : nameSpace;
    out.location = manifest.location;
    return out;
}

HelmRelease readFluxRelease(const ManifestCluster& cluster, const Manifest& manifest)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto* chart = memberAt(spec, "chart.spec");
    const std::string target = memberText(spec, "targetNamespace");
    std::string releaseName = memberText(spec, "releaseName");
    if (releaseName.empty() && !target.empty()) // https://fluxcd.io/flux/components/helm/helmreleases/#release-name
        releaseName = target + "-" + manifest.name;
    HelmRelease out = makeHelmRelease(manifest,
        chart != nullptr ? memberText(chart, "chart") : memberText(memberOf(spec, "chartRef"), "name"),
        memberText(chart, "version"), releaseName, target);
    const auto* reference = chart != nullptr ? memberOf(chart, "sourceRef") : memberOf(spec, "chartRef");
    out.repository = memberText(reference, "name");
    for (const Manifest& object : cluster.objects)
        if (object.kind == memberText(reference, "kind") && object.name == memberText(reference, "name"))
            out.repository = memberText(memberOf(object.root.get(), "spec"), "url");
    std::vector<std::pair<std::string, SourceValue>> settings; // these have the highest precedence
    for (const auto& item : itemsOf(memberOf(spec, "valuesFrom"))) {
        const std::string kind = memberText(&item, "kind"), name = memberText(&item, "name");
        const auto* source = cluster.find(kind, manifest.nameSpace, name);
        const auto files = source == nullptr ? std::map<std::string, SourceDocument>{} : filesOf(*source);
        const auto key = memberText(&item, "valuesKey");
        const auto file = files.find(key.empty() ? "values.yaml" : key);
        SourceDocument document = file != files.end() ? file->second : SourceDocument();
        document.known = document.known && file != files.end();
        if (const auto path = memberText(&item, "targetPath"); !path.empty())
            settings.emplace_back(path,
                SourceValue{.value = document.text,
                    .location = locationOf(item, manifest.location.file),
                    .known = document.known && kind != "Secret"});
        else
            addLayer(out, document, kind + " " + name);
    }
    addInlineValues(out, manifest, memberOf(spec, "values"));
    for (const auto& [path, value] : settings)
        addSetting(out, path, value);
    for (const auto* path : {"postRenderers", "chart.spec.valuesFiles"})
        if (const auto* unsupported = memberAt(spec, path); isNonEmpty(unsupported))
            out.gaps.emplace_back(unappliedSettingGap(path, locationOf(*unsupported, manifest.location.file))).aspect =
                ServerAspect::All;
    return out;
}

HelmRelease readArgoRelease(DeploymentInput& input, const Manifest& manifest, const yaml::Node& source)
{
    const std::string& file = manifest.location.file;
    const auto* helm = memberOf(&source, "helm");
    HelmRelease out = makeHelmRelease(manifest, memberText(&source, "chart"), memberText(&source, "targetRevision"),
        memberText(helm, "releaseName"), memberText(memberAt(manifest.root.get(), "spec.destination"), "namespace"));
    if (!out.chart.empty())
        out.repository = memberText(&source, "repoURL");
    // Paths are relative to the repository root, which is some parent folder.
    const std::string folder = memberText(&source, "path");
    if (const auto chartFile = findFileUpwards(input, folderOf(file), resolvePath(folder, "Chart.yaml"));
        !folder.empty() && !chartFile.empty())
        loadLocalChart(input, out, folderOf(chartFile));
    for (const auto& item : itemsOf(memberOf(helm, "valueFiles"))) {
        SourceValue path = scalarOf(&item, file);
        const bool refersToOtherSource = path.value.starts_with('$'); // "$values/prod.yaml"
        path.value =
            refersToOtherSource ? path.value.substr(path.value.find('/') + 1) : resolvePath(folder, path.value);
        addValuesFile(input, out, folderOf(file), path);
    }
    const auto* object = memberOf(helm, "valuesObject");
    addInlineValues(out, manifest, object != nullptr ? object : memberOf(helm, "values"));
    for (const auto& item : itemsOf(memberOf(helm, "parameters")))
        if (const auto* value = memberOf(&item, "value"))
            addSetting(out, memberText(&item, "name"), scalarOf(value, file));
    return out;
}

std::vector<HelmRelease> releasesOf(DeploymentInput& input, const ManifestCluster& cluster, const Manifest& manifest)
{
    const auto* root = manifest.root.get();
    const auto* spec = memberOf(root, "spec");
    std::vector<HelmRelease> out;
    if (manifest.document == nullptr)
        return out;
    if (manifest.kind == "HelmRelease") {
        out.push_back(readFluxRelease(cluster, manifest));
    } else if (manifest.kind == "Application" && manifest.group == "argoproj.io") {
        if (const auto* source = memberOf(spec, "source"))
            out.push_back(readArgoRelease(input, manifest, *source));
        for (const auto& source : itemsOf(memberOf(spec, "sources")))
            out.push_back(readArgoRelease(input, manifest, source));
    } else if (manifest.kind == "HelmChart" && manifest.group == "helm.cattle.io") {
        out.push_back(makeHelmRelease(
            manifest, memberText(spec, "chart"), memberText(spec, "version"), {}, memberText(spec, "targetNamespace")));
        out.back().repository = memberText(spec, "repo") + folderOf(out.back().chart);
        addInlineValues(out.back(), manifest, memberOf(spec, "valuesContent"));
        if (const auto* settings = memberOf(spec, "set"))
            for (const auto& [key, value] : settings->members)
                addSetting(out.back(), key.scalar, scalarOf(&value, manifest.location.file));
    } else if (manifest.kind == kustomizeChartKind) {
        out.push_back(
            makeHelmRelease(manifest, manifest.name, memberText(root, "version"), memberText(root, "releaseName"), {}));
        out.back().repository = memberText(root, "repo");
        // valuesInline is merged into valuesFile, and additionalValuesFiles win over both.
        auto file = manifest.files.begin();
        const auto addNextFile = [&] {
            addLayer(out.back(), file->second, file->second.location.file);
            ++file;
        };
        if (!memberText(root, "valuesFile").empty())
            addNextFile();
        addInlineValues(out.back(), manifest, memberOf(root, "valuesInline"));
        while (file != manifest.files.end())
            addNextFile();
    }
    return out;
}

} // namespace

std::vector<ManifestCluster> installCharts(DeploymentInput& input, ManifestCluster& cluster)
{
    std::vector<HelmRelease> releases;
    for (const Manifest& manifest : cluster.objects)
        std::ranges::move(releasesOf(input, cluster, manifest), std::back_inserter(releases));
    std::vector<ManifestCluster> extraClusters;
    std::set<std::pair<std::string, std::string>> installed;
    for (const HelmRelease& release : releases) {
        const std::string chart =
            release.subcharts.empty() ? supportedChartName(release.chart) : release.subcharts.front().chart;
        const bool isDuplicate = !chart.empty() && !installed.emplace(chart, release.nameSpace).second;
        if (isDuplicate)
            extraClusters.push_back(
                {.site = "helm:" + release.location.file + ":" + std::to_string(release.location.line),
                    .objects = {},
                    .isComplete = false,
                    .file = release.location.file});
        installRelease(input, release, isDuplicate ? extraClusters.back() : cluster);
    }
    return extraClusters;
}

} // namespace halab::deploy::kubernetes
