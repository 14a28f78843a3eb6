// Helpers shared by the chart emulations; declared in charts.h.

#include "base/edit/yaml_nodes.h"
#include "base/yaml_writer.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/yaml_block.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::kubernetes {

void addDefaults(yaml::Node& values, const yaml::Node& defaults)
{
    for (const auto& [key, value] : defaults.members) {
        const auto existing = std::ranges::find_if(
            values.members, [&](const yaml::Member& member) { return member.key.text() == key.text(); });
        if (existing == values.members.end() || (existing->value.isNull() && value.kind == yaml::Node::Kind::Map)) {
            yaml::Node& added = ensureMember(values, key.text());
            added = value;
            setPosition(added, values);
        } else if (existing->value.kind == yaml::Node::Kind::Map && value.kind == yaml::Node::Kind::Map) {
            addDefaults(existing->value, value);
        }
    }
}

yaml::Node parseSnippetAt(std::string_view text, const yaml::Node& locationNode)
{
    auto node = yaml::load(text, {}, yaml::Dialect::GoV2).value_or(yaml::Node{});
    setPosition(node, locationNode);
    return node;
}

Manifest makeChartObject(const HelmRelease& release, std::string_view group, std::string_view kind,
    const std::string& name, const yaml::Node& locationNode, yaml::Node spec)
{
    yaml::Node root;
    setPosition(root, locationNode);
    setScalar(ensureMember(ensureMember(root, "metadata"), "name"), name);
    ensureMember(root, "spec") = std::move(spec);
    Manifest out;
    out.group = group;
    out.kind = kind;
    out.name = out.originalName = name;
    out.nameSpace = release.nameSpace;
    out.labels = stringMapOf(memberOf(&release.values, "commonLabels"));
    out.labels["release"] = release.name;
    out.labels["helm.sh/chart"] = release.chart;
    out.location = locationOf(locationNode, release.document.location.file);
    out.root = std::make_shared<const yaml::Node>(std::move(root));
    return out;
}

Manifest makeFileObject(const HelmRelease& release, std::string_view kind, const std::string& name,
    const std::string& key, const yaml::Node& value)
{
    Manifest out = makeChartObject(release, {}, kind, name, value, {});
    if (value.kind == yaml::Node::Kind::Scalar) {
        out.files[key] = embeddedDocument(release.document, value);
        return out;
    }
    SourceDocument& file = out.files[key];
    file.text = toBlockYaml(value);
    file.originalText = extractYamlBlock(release.document.text, value, std::max(release.document.location.line, 1))
                            .value_or(std::string());
    file.location = out.location;
    file.root = std::make_shared<const yaml::Node>(value);
    return out;
}

const yaml::Node& mapOrEmpty(const yaml::Node& values, std::string_view key)
{
    static const yaml::Node empty;
    const auto* found = memberOf(&values, key);
    return found != nullptr && found->kind == yaml::Node::Kind::Map ? *found : empty;
}

const yaml::Node& keyNodeOf(const yaml::Node& values, std::string_view key)
{
    const auto found =
        std::ranges::find_if(values.members, [&](const yaml::Member& member) { return member.key.text() == key; });
    return found == values.members.end() ? values : found->key;
}

bool isNonEmpty(const yaml::Node* value)
{
    return value != nullptr && !value->isNull() &&
        (!value->items.empty() || !value->members.empty() || !value->scalar.empty());
}

void setAntiAffinity(yaml::Node& pod, const std::string& strength, const std::map<std::string, std::string>& labels,
    const std::string& topologyKey)
{
    if (isTemplate(strength)) {
        setScalar(ensureMember(pod, "affinity"), strength);
        return;
    }
    if (strength != "hard" && strength != "soft")
        return;
    yaml::Node term = parseSnippetAt("{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {}}}", pod);
    for (const auto& [name, value] : labels)
        setScalar(ensureMember(ensureMember(ensureMember(term, "labelSelector"), "matchLabels"), name), value);
    if (!topologyKey.empty())
        setScalar(ensureMember(term, "topologyKey"), topologyKey);
    yaml::Node& rules = ensureMember(ensureMember(pod, "affinity"), "podAntiAffinity");
    rules = parseSnippetAt("{requiredDuringSchedulingIgnoredDuringExecution: [{}]}", pod);
    if (strength == "hard") {
        rules.members.front().value.items.front() = std::move(term);
        return;
    }
    rules =
        parseSnippetAt("{preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {}}]}", pod);
    ensureMember(rules.members.front().value.items.front(), "podAffinityTerm") = std::move(term);
}

} // namespace halab::deploy::kubernetes
