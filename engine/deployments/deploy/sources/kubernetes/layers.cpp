// Merges the values files of a release as Helm does: maps key by key, while everything else is replaced.

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/charts.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

void mergeValues(Node& lower, const Node& upper)
{
    if (lower.kind != Node::Kind::Map || upper.kind != Node::Kind::Map) {
        lower = upper;
        return;
    }
    for (const auto& [key, value] : upper.members)
        mergeValues(ensureMember(lower, key.text()), value);
}

/// Copies line and column numbers from `layerNode` to `node`, recursively. `node` holds the merged Helm values, and
/// `layerNode` is its counterpart in one of the merged sources. A value that does not come from that source gets the
/// position of its parent.
void copyPositions(Node& node, const Node* layerNode, const Node& parent)
{
    if (layerNode == nullptr || layerNode->kind != Node::Kind::Map || node.kind != Node::Kind::Map) {
        if (layerNode != nullptr && canonicalYaml(*layerNode) == canonicalYaml(node))
            node = *layerNode;
        else
            setPosition(node, parent);
        return;
    }
    node.line = layerNode->line;
    node.column = layerNode->column;
    for (yaml::Member& member : node.members) {
        setPosition(member.key, keyNodeOf(*layerNode, member.key.text()));
        copyPositions(member.value, layerNode->find(member.key.text()), node);
    }
}

/// Returns the highest-priority layer of Helm values that sets the dotted `path`. If no layer sets it, retries with
/// ever shorter prefixes of `path`. Falls back to the highest-priority layer.
const ValuesLayer& findDefiningLayer(const std::vector<ValuesLayer>& layers, std::string_view path)
{
    while (!path.empty()) {
        for (const ValuesLayer& layer : layers | std::views::reverse)
            if (memberAt(&layer.values, path) != nullptr)
                return layer;
        const auto dot = path.rfind('.');
        path = path.substr(0, dot == std::string_view::npos ? 0 : dot);
    }
    return layers.back();
}

/// Spells all booleans as true or false. Helm reads YAML 1.1, in which "no" and "off" are booleans, too.
void normalizeBooleans(Node& node)
{
    if (node.kind == Node::Kind::Scalar && yaml::tagOf(node) == "!!bool")
        node.scalar = isTrue(&node) ? "true" : "false";
    for (yaml::Member& member : node.members)
        normalizeBooleans(member.value);
}

void markValuesUnknown(HelmRelease& release, Gap::Reason reason, std::string text)
{
    release.areDefaultsKnown = false;
    release.gaps.push_back(
        {.reason = reason, .aspect = ServerAspect::All, .location = release.location, .text = std::move(text)});
}

} // namespace

void addLayer(HelmRelease& release, const SourceDocument& document, const std::string& displayName)
{
    if (!document.known) {
        markValuesUnknown(release, Gap::Reason::Unknown,
            formatText(I18n::tr("The values in %1 are not among the files."), {displayName}));
        release.gaps.back().missingInput = displayName;
    } else if (!document.root) {
        markValuesUnknown(
            release, Gap::Reason::Unreadable, formatText(I18n::tr("The values in %1 are not YAML."), {displayName}));
    } else if (document.root->kind == yaml::Node::Kind::Map) {
        release.layers.push_back({.document = document, .values = *document.root});
    }
}

void addValuesFile(DeploymentInput& input, HelmRelease& release, const std::string& folder, const SourceValue& path)
{
    const auto name = path.known ? findFileUpwards(input, folder, path.value) : std::string();
    const SourceDocument document = documentOf(input, name);
    if (document.root) // an invalid file still has to be reported
        input.usedFiles.insert(name);
    if (!document.root || documentsOf(input, name).size() < 2)
        return addLayer(release, document, path.value);
    for (const SourceDocument& part : documentsOf(input, name)) // Helm merges all documents of a file
        addLayer(release, part, path.value);
}

void addSetting(HelmRelease& release, const std::string& path, const SourceValue& value)
{
    if (path.find_first_of("[\\$") != std::string::npos || value.value.starts_with('{')) {
        release.unappliedSettings.push_back({.value = "--set=" + path + "=" + value.value, .location = value.location});
        return;
    }
    constexpr std::size_t keysMax = 32;
    const auto keys = splitAt(path, '.');
    if (keys.size() > keysMax) // no chart has such a value
        return;
    ValuesLayer& layer = release.layers.emplace_back();
    layer.document.location = {.file = value.location.file};
    layer.values.line = value.location.line;
    layer.values.column = value.location.column;
    yaml::Node* node = &layer.values;
    for (const std::string& key : keys)
        node = &ensureMember(*node, key);
    if (value.value != "null")
        setScalar(*node, value.known ? value.value : "{{ }}");
}

std::vector<Subchart> readSubcharts(DeploymentInput& input, const std::string& folder)
{
    std::vector<Subchart> out;
    const auto& chart = documentsOf(input, resolvePath(folder, "Chart.yaml"));
    for (const auto& item : itemsOf(memberOf(chart.empty() ? nullptr : chart.front().root.get(), "dependencies"))) {
        const std::string chartName = supportedChartName(memberText(&item, "name")), alias = memberText(&item, "alias");
        if (!chartName.empty())
            out.push_back({.chart = chartName,
                .valuesKey = alias.empty() ? chartName : alias,
                .version = memberText(&item, "version"),
                .repository = memberText(&item, "repository")});
    }
    return out;
}

void loadLocalChart(DeploymentInput& input, HelmRelease& release, const std::string& folder)
{
    if (const auto file = resolvePath(folder, "Chart.yaml"); input.files.contains(file))
        release.chartFile = file;
    release.subcharts = readSubcharts(input, folder);
    if (!release.subcharts.empty() && input.files.contains(resolvePath(folder, "values.yaml")))
        addValuesFile(input, release, folder, {.value = "values.yaml", .location = release.location});
}

HelmRelease mergeLayers(const HelmRelease& release, std::string_view path)
{
    HelmRelease out = release;
    out.values = {};
    if (release.layers.empty()) {
        out.document = {.text = {}, .location = release.location, .root = nullptr};
        out.values.line = release.location.line;
        out.values.column = release.location.column;
        return out;
    }
    const ValuesLayer& definingLayer = findDefiningLayer(release.layers, path);
    out.document = definingLayer.document;
    for (const ValuesLayer& layer : release.layers)
        mergeValues(out.values, layer.values);
    if (release.layers.size() > 1)
        copyPositions(out.values, &definingLayer.values, definingLayer.values);
    normalizeBooleans(out.values);
    return out;
}

} // namespace halab::deploy::kubernetes
