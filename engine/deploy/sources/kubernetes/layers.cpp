// Merges the values files of a release as Helm does: maps key by key, while everything else is replaced.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::deploy::kubernetes {

namespace layers_detail {

using yaml::Node;

void layOver(Node& lower, const Node& upper)
{
    if (lower.kind != Node::Kind::Map || upper.kind != Node::Kind::Map) {
        lower = upper;
        return;
    }
    for (const auto& [key, value] : upper.members)
        layOver(memberFor(lower, key.text()), value);
}

/// Copies the source positions of `layerNode` to the merged `node`. Parts that the layer does not have get the position
/// of their parent.
void placeLike(Node& node, const Node* own, const Node& parent)
{
    if (own == nullptr || own->kind != Node::Kind::Map || node.kind != Node::Kind::Map) {
        if (own != nullptr && settingsOf(*own) == settingsOf(node))
            node = *own;
        else
            putAt(node, parent);
        return;
    }
    node.line = own->line;
    node.column = own->column;
    for (yaml::Member& member : node.members) {
        putAt(member.key, keyIn(*own, member.key.text()));
        placeLike(member.value, own->find(member.key.text()), node);
    }
}

/// Returns the topmost layer that has `path` or, failing that, its longest prefix. Falls back to the top layer.
const Layer& homeOf(const std::vector<Layer>& layers, std::string_view path)
{
    while (!path.empty()) {
        for (const Layer& layer : layers | std::views::reverse)
            if (memberAt(&layer.values, path) != nullptr)
                return layer;
        const auto dot = path.rfind('.');
        path = path.substr(0, dot == std::string_view::npos ? 0 : dot);
    }
    return layers.back();
}

void leaveOpen(Release& release, Gap::Why why, std::string text)
{
    release.areDefaultsKnown = false;
    release.gaps.push_back({.why = why, .aspect = Aspect::All, .place = release.place, .text = std::move(text)});
}

} // namespace layers_detail

void addLayer(Release& release, const Document& document, const std::string& what)
{
    if (!document.known)
        layers_detail::leaveOpen(
            release, Gap::Why::Unknown, filled(Words::tr("The values in %1 are not among the files."), {what}));
    else if (!document.root)
        layers_detail::leaveOpen(
            release, Gap::Why::Unreadable, filled(Words::tr("The values in %1 are not YAML."), {what}));
    else if (document.root->kind == yaml::Node::Kind::Map)
        release.layers.push_back({.document = document, .values = *document.root});
}

void addValuesFile(Reading& reading, Release& release, const std::string& folder, const Text& path)
{
    const auto name = path.known ? fileNear(reading, folder, path.value) : std::string();
    const Document document = documentOf(reading, name);
    if (document.root) // an invalid file still has to be reported
        reading.used.insert(name);
    addLayer(release, document, path.value);
}

void addSetting(Release& release, const std::string& path, const Text& value)
{
    if (path.find_first_of("[\\$") != std::string::npos || value.value.starts_with('{')) {
        release.gaps.push_back({.why = Gap::Why::PassedOver,
            .place = value.place,
            .text = filled(
                Words::tr("The setting %1 is not applied. HA Lab reads only plain keys with one value."), {path})});
        return;
    }
    constexpr std::size_t keysMax = 32;
    const auto keys = splitAt(path, '.');
    if (keys.size() > keysMax) // no chart has such a value
        return;
    Layer& layer = release.layers.emplace_back();
    layer.document.place = {.file = value.place.file};
    layer.values.line = value.place.line;
    layer.values.column = value.place.column;
    yaml::Node* node = &layer.values;
    for (const std::string& key : keys)
        node = &memberFor(*node, key);
    if (value.value != "null")
        setText(*node, value.known ? value.value : "{{ }}");
}

std::vector<Part> partsOf(Reading& reading, const std::string& folder)
{
    std::vector<Part> out;
    const auto& chart = documentsOf(reading, pathFrom(folder, "Chart.yaml"));
    for (const auto& item : itemsOf(memberOf(chart.empty() ? nullptr : chart.front().root.get(), "dependencies"))) {
        const std::string known = knownChart(memberText(&item, "name")), alias = memberText(&item, "alias");
        if (!known.empty())
            out.push_back(
                {.chart = known, .key = alias.empty() ? known : alias, .version = memberText(&item, "version")});
    }
    return out;
}

void takeOwnChart(Reading& reading, Release& release, const std::string& folder)
{
    release.parts = partsOf(reading, folder);
    if (!release.parts.empty() && reading.files.contains(pathFrom(folder, "values.yaml")))
        addValuesFile(reading, release, folder, {.value = "values.yaml", .place = release.place});
}

Release placedAt(const Release& release, std::string_view path)
{
    Release out = release;
    out.values = {};
    if (release.layers.empty()) {
        out.document = {.text = {}, .place = release.place, .root = nullptr};
        out.values.line = release.place.line;
        out.values.column = release.place.column;
        return out;
    }
    const Layer& home = layers_detail::homeOf(release.layers, path);
    out.document = home.document;
    for (const Layer& layer : release.layers)
        layers_detail::layOver(out.values, layer.values);
    if (release.layers.size() > 1)
        layers_detail::placeLike(out.values, &home.values, home.values);
    return out;
}

} // namespace halab::deploy::kubernetes
