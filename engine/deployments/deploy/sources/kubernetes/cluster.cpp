#include "deploy/sources/kubernetes/cluster.h"

#include "base/i18n.h"
#include "deploy/placeholders.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/kubernetes/appliers.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/rendering.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the path of the chart's Chart.yaml if the file `name` is a Helm template, or an empty string otherwise. HA
/// Lab does not render templates, so their output is unknown.
std::string chartOfTemplate(const DeploymentInput& input, std::string_view name)
{
    for (auto at = name.find("templates/"); at != std::string_view::npos; at = name.find("templates/", at + 1))
        if ((at == 0 || name[at - 1] == '/') && input.files.contains(std::string(name.substr(0, at)) + "Chart.yaml"))
            return std::string(name.substr(0, at)) + "Chart.yaml";
    return {};
}

/// Returns "Kind/name" for an object that may define a server, to detect duplicates. Returns an empty string for other
/// objects.
std::string serverIdentity(const Manifest& manifest)
{
    return mayDefineServer(manifest) ? manifest.kind + "/" + manifest.name : std::string();
}

/// Appends `cluster`, a set of Kubernetes manifests, to `out`. If several files define the same server, first splits
/// the set into one ManifestCluster per folder.
void splitByFolder(ManifestCluster cluster, std::vector<ManifestCluster>& out)
{
    std::map<std::string, std::string> files;
    std::optional<std::string> common;
    for (const Manifest& manifest : cluster.objects) {
        const std::string identity = serverIdentity(manifest);
        if (identity.empty())
            continue;
        const auto [existing, isNew] = files.emplace(manifest.nameSpace + "/" + identity, manifest.location.file);
        if (isNew || existing->second == manifest.location.file)
            continue;
        const std::string folder = commonFolder(existing->second, manifest.location.file);
        if (!common || folder.size() < common->size())
            common = folder;
    }
    if (!common) {
        out.push_back(std::move(cluster));
        return;
    }
    std::map<std::string, ManifestCluster> parts;
    for (Manifest& manifest : cluster.objects) {
        const std::string& file = manifest.location.file;
        const bool isBelow = file.starts_with(*common);
        const auto slash = file.find('/', common->size());
        const std::string part = isBelow ? file.substr(0, slash) : std::string();
        ManifestCluster& subCluster = parts[part];
        subCluster.site = cluster.site + ":" + part;
        subCluster.isComplete =
            cluster.isComplete && (!isBelow || slash != std::string::npos); // files of one folder may belong together
        subCluster.objects.push_back(std::move(manifest));
    }
    for (auto& [name, part] : parts)
        splitByFolder(std::move(part), out);
}

/// Appends `cluster`, a set of Kubernetes objects, to `out`. If the same server exists in several namespaces, appends
/// one set per namespace instead. An object without a namespace is then copied to every set, unless that object may
/// define a Prometheus or Alertmanager.
void splitByNamespace(ManifestCluster cluster, std::vector<ManifestCluster>& out)
{
    std::map<std::string, std::string> namespaceByIdentity;
    bool hasDuplicate = false;
    std::set<std::string> nameSpaces;
    for (const Manifest& manifest : cluster.objects) {
        const std::string identity = serverIdentity(manifest);
        if (!manifest.nameSpace.empty())
            nameSpaces.insert(manifest.nameSpace);
        if (!identity.empty() && !manifest.nameSpace.empty())
            hasDuplicate = hasDuplicate ||
                namespaceByIdentity.emplace(identity, manifest.nameSpace).first->second != manifest.nameSpace;
    }
    if (!hasDuplicate) {
        out.push_back(std::move(cluster));
        return;
    }
    for (const std::string& nameSpace : nameSpaces) {
        ManifestCluster part{.site = cluster.site + "/" + nameSpace,
            .objects = {},
            .isComplete = cluster.isComplete,
            .gaps = cluster.gaps};
        std::ranges::copy_if(cluster.objects, std::back_inserter(part.objects), [&](const Manifest& manifest) {
            return manifest.nameSpace == nameSpace || (manifest.nameSpace.empty() && serverIdentity(manifest).empty());
        });
        out.push_back(std::move(part));
    }
}

} // namespace

bool mayDefineServer(const Manifest& manifest)
{
    constexpr std::array<std::string_view, 5> serverKinds{
        "Prometheus", "Alertmanager", "HelmRelease", "HelmChart", "Application"};
    const auto* pod = memberAt(manifest.root.get(), manifest.kind == "Pod" ? "spec" : "spec.template.spec");
    return std::ranges::contains(serverKinds, manifest.kind) ||
        std::ranges::any_of(itemsOf(memberOf(pod, "containers")), [](const auto& container) {
            return detectServerKind(memberText(&container, "image"), {}) != ServerKind::Other;
        });
}

void ManifestCluster::markIncomplete(Gap::Reason reason, SourceLocation location, std::string text, ServerAspect aspect)
{
    isComplete = false;
    gaps.push_back({.reason = reason,
        .aspect = aspect,
        .location = std::move(location),
        .text = std::move(text),
        .impact = AlertingImpact::Delivery});
}

void ManifestCluster::addObjectsOfFile(DeploymentInput& input, const std::string& name)
{
    for (const SourceDocument& document : documentsOf(input, name)) {
        std::ranges::move(manifestsOf(document), std::back_inserter(objects));
        isComplete = isComplete && document.root;
    }
}

const Manifest* ManifestCluster::find(std::string_view kind, std::string_view nameSpace, std::string_view name) const
{
    const auto found = std::ranges::find_if(objects, [&](const Manifest& manifest) {
        return manifest.kind == kind && (manifest.originalName == name || manifest.name == name) &&
            mayBeSameNamespace(manifest.nameSpace, nameSpace);
    });
    return found == objects.end() || name.empty() ? nullptr : &*found;
}

std::vector<ManifestCluster> readClusters(DeploymentInput& input)
{
    std::set<std::string> consumedFiles;
    auto found = kustomizedClusters(input, consumedFiles);
    ManifestCluster loose;
    loose.site = "kubernetes";
    for (const auto& [name, text] : input.files) {
        if (consumedFiles.contains(name) || isRenderedFile(name) || name.ends_with(".md") || !looksLikeManifest(text) ||
            containsOnlyCrds(text))
            continue;
        if (const auto chart = chartOfTemplate(input, name); !chart.empty()) {
            loose.isComplete = false;
            input.usedFiles.insert(name);
            if (!input.options.render && mentionsServers(text) && input.usedFiles.insert(chart).second)
                input.deployment.gaps.push_back({.reason = Gap::Reason::Skipped,
                    .location = {.file = chart},
                    .text = I18n::tr(
                        "HA Lab does not render the templates of this chart. Check the output of helm template.")});
            continue;
        }
        for (const SourceDocument& document : documentsOf(input, name)) {
            for (Manifest& manifest : manifestsOf(document)) {
                loose.isComplete = loose.isComplete && !isTemplate(manifest.name) && !isTemplate(manifest.kind);
                loose.objects.push_back(std::move(manifest));
            }
            if (document.root != nullptr || !looksLikeManifest(document.text))
                continue;
            const bool isScript = text.starts_with("#!"); // which writes a manifest
            if (isScript || isTemplate(document.text) || isTemplateFile(document))
                loose.isComplete = false;
            else if (auto syntaxError = findYamlError(document))
                input.errors.push_back(std::move(*syntaxError));
        }
    }
    if (!loose.objects.empty())
        splitByFolder(std::move(loose), found);
    dropUnappliedDuplicates(input, found);
    std::vector<ManifestCluster> out;
    for (ManifestCluster& cluster : found)
        splitByNamespace(std::move(cluster), out);
    return out;
}

} // namespace halab::deploy::kubernetes
