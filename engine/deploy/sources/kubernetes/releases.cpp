// Reads the objects that install a chart: Flux HelmReleases, Argo CD Applications, k3s HelmCharts, and the `helmCharts`
// of a kustomization.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/generator.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Adds values that are written inline in the manifest, as a map or a string, as the top layer.
void addOwnValues(Release& release, const Manifest& manifest, const yaml::Node* values)
{
    if (values != nullptr && values->kind == yaml::Node::Kind::Scalar)
        addLayer(release, embeddedDocument(*manifest.document, *values), manifest.kind + " " + manifest.name);
    else if (values != nullptr && values->kind == yaml::Node::Kind::Map)
        release.layers.push_back({.document = *manifest.document, .values = *values});
}

Release releaseOf(const Manifest& manifest, std::string chart, std::string version, const std::string& name,
    const std::string& nameSpace)
{
    Release out;
    out.chart = std::move(chart);
    out.version = std::move(version);
    out.name = name.empty() ? manifest.name : name;
    out.nameSpace = nameSpace.empty() ? manifest.nameSpace : nameSpace;
    out.place = manifest.place;
    return out;
}

Release releaseOfFlux(const Cluster& cluster, const Manifest& manifest)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto* chart = memberAt(spec, "chart.spec");
    Release out = releaseOf(manifest,
        chart != nullptr ? memberText(chart, "chart") : memberText(memberOf(spec, "chartRef"), "name"),
        memberText(chart, "version"), memberText(spec, "releaseName"), memberText(spec, "targetNamespace"));
    std::vector<std::pair<std::string, Text>> settings; // these have the highest precedence
    for (const auto& item : itemsOf(memberOf(spec, "valuesFrom"))) {
        const std::string kind = memberText(&item, "kind"), name = memberText(&item, "name");
        const auto* source = cluster.find(kind, manifest.nameSpace, name);
        const auto files = source == nullptr ? std::map<std::string, Document>{} : filesOf(*source);
        const auto key = memberText(&item, "valuesKey");
        const auto file = files.find(key.empty() ? "values.yaml" : key);
        Document document = file != files.end() ? file->second : Document();
        document.known = document.known && file != files.end();
        if (const auto path = memberText(&item, "targetPath"); !path.empty())
            settings.emplace_back(path,
                Text{.value = document.text,
                    .place = placeOf(item, manifest.place.file),
                    .known = document.known && kind != "Secret"});
        else
            addLayer(out, document, kind + " " + name);
    }
    addOwnValues(out, manifest, memberOf(spec, "values"));
    for (const auto& [path, value] : settings)
        addSetting(out, path, value);
    for (const auto* path : {"postRenderers", "chart.spec.valuesFiles"})
        if (const auto* more = memberAt(spec, path); isGiven(more))
            out.gaps.push_back({.why = Gap::Why::PassedOver,
                .aspect = Aspect::All,
                .place = placeOf(*more, manifest.place.file),
                .text = filled(Words::tr("HA Lab does not apply %1."), {std::string(path)})});
    return out;
}

Release releaseOfArgo(Reading& reading, const Manifest& manifest, const yaml::Node& source)
{
    const std::string& file = manifest.place.file;
    const auto* helm = memberOf(&source, "helm");
    Release out = releaseOf(manifest, memberText(&source, "chart"), memberText(&source, "targetRevision"),
        memberText(helm, "releaseName"), memberText(memberAt(manifest.root.get(), "spec.destination"), "namespace"));
    // Paths are relative to the repository root, which is some parent folder.
    const std::string folder = memberText(&source, "path");
    if (const auto own = fileNear(reading, folderOf(file), pathFrom(folder, "Chart.yaml"));
        !folder.empty() && !own.empty())
        takeOwnChart(reading, out, folderOf(own));
    for (const auto& item : itemsOf(memberOf(helm, "valueFiles"))) {
        Text path = textOf(&item, file);
        const bool isOfOtherSource = path.value.starts_with('$'); // "$values/prod.yaml"
        path.value = isOfOtherSource ? path.value.substr(path.value.find('/') + 1) : pathFrom(folder, path.value);
        addValuesFile(reading, out, folderOf(file), path);
    }
    const auto* object = memberOf(helm, "valuesObject");
    addOwnValues(out, manifest, object != nullptr ? object : memberOf(helm, "values"));
    for (const auto& item : itemsOf(memberOf(helm, "parameters")))
        if (const auto* value = memberOf(&item, "value"))
            addSetting(out, memberText(&item, "name"), textOf(value, file));
    return out;
}

std::vector<Release> releasesOf(Reading& reading, const Cluster& cluster, const Manifest& manifest)
{
    const auto* root = manifest.root.get();
    const auto* spec = memberOf(root, "spec");
    std::vector<Release> out;
    if (manifest.document == nullptr)
        return out;
    if (manifest.kind == "HelmRelease") {
        out.push_back(releaseOfFlux(cluster, manifest));
    } else if (manifest.kind == "Application" && manifest.group == "argoproj.io") {
        if (const auto* source = memberOf(spec, "source"))
            out.push_back(releaseOfArgo(reading, manifest, *source));
        for (const auto& source : itemsOf(memberOf(spec, "sources")))
            out.push_back(releaseOfArgo(reading, manifest, source));
    } else if (manifest.kind == "HelmChart" && manifest.group == "helm.cattle.io") {
        out.push_back(releaseOf(
            manifest, memberText(spec, "chart"), memberText(spec, "version"), {}, memberText(spec, "targetNamespace")));
        addOwnValues(out.back(), manifest, memberOf(spec, "valuesContent"));
        if (const auto* settings = memberOf(spec, "set"))
            for (const auto& [key, value] : settings->members)
                addSetting(out.back(), key.scalar, textOf(&value, manifest.place.file));
    } else if (manifest.kind == chartKind) {
        out.push_back(
            releaseOf(manifest, manifest.name, memberText(root, "version"), memberText(root, "releaseName"), {}));
        for (const auto& [order, document] : manifest.files)
            addLayer(out.back(), document, document.place.file);
        addOwnValues(out.back(), manifest, memberOf(root, "valuesInline"));
    }
    return out;
}

} // namespace

std::vector<Cluster> installCharts(Reading& reading, Cluster& cluster)
{
    std::vector<Release> releases;
    for (const Manifest& manifest : cluster.objects)
        std::ranges::move(releasesOf(reading, cluster, manifest), std::back_inserter(releases));
    std::vector<Cluster> others;
    std::set<std::pair<std::string, std::string>> installed;
    for (const Release& release : releases) {
        const std::string chart = release.parts.empty() ? knownChart(release.chart) : release.parts.front().chart;
        const bool isAgain = !chart.empty() && !installed.emplace(chart, release.nameSpace).second;
        if (isAgain)
            others.push_back({.site = "helm:" + release.place.file + ":" + std::to_string(release.place.line),
                .objects = {},
                .isWhole = false,
                .file = release.place.file});
        install(release, isAgain ? others.back() : cluster, reading.deployment.ignored);
    }
    return others;
}

} // namespace halab::deploy::kubernetes
