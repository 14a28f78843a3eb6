// Helpers shared by the chart emulations; declared in charts.h.

#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/written_block.h"
#include "deploy/written_yaml.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::kubernetes {

void addDefaults(yaml::Node& values, const yaml::Node& defaults)
{
    for (const auto& [key, value] : defaults.members) {
        const auto own =
            std::ranges::find_if(values.members, [&](const yaml::Member& one) { return one.key.text() == key.text(); });
        if (own == values.members.end() || (own->value.isNull() && value.kind == yaml::Node::Kind::Map)) {
            yaml::Node& added = memberFor(values, key.text());
            added = value;
            putAt(added, values);
        } else if (own->value.kind == yaml::Node::Kind::Map && value.kind == yaml::Node::Kind::Map) {
            addDefaults(own->value, value);
        }
    }
}

yaml::Node written(std::string_view text, const yaml::Node& where)
{
    auto node = yaml::load(text, {}, yaml::Dialect::GoV2).value_or(yaml::Node{});
    putAt(node, where);
    return node;
}

Manifest madeObject(const Release& release, std::string_view group, std::string_view kind, const std::string& name,
    const yaml::Node& where, yaml::Node spec)
{
    yaml::Node root;
    putAt(root, where);
    setText(memberFor(memberFor(root, "metadata"), "name"), name);
    memberFor(root, "spec") = std::move(spec);
    Manifest out;
    out.group = group;
    out.kind = kind;
    out.name = out.writtenName = name;
    out.nameSpace = release.nameSpace;
    out.labels["release"] = release.name;
    out.place = placeOf(where, release.document.place.file);
    out.root = std::make_shared<const yaml::Node>(std::move(root));
    return out;
}

Manifest madeFile(const Release& release, std::string_view kind, const std::string& name, const std::string& key,
    const yaml::Node& value)
{
    Manifest out = madeObject(release, {}, kind, name, value, {});
    if (value.kind == yaml::Node::Kind::Scalar) {
        out.files[key] = embeddedDocument(release.document, value);
        return out;
    }
    Document& file = out.files[key];
    file.text = writtenYaml(value);
    file.source =
        blockOf(release.document.text, value, std::max(release.document.place.line, 1)).value_or(std::string());
    file.place = out.place;
    file.root = std::make_shared<const yaml::Node>(value);
    return out;
}

const yaml::Node& mapIn(const yaml::Node& values, std::string_view key)
{
    static const yaml::Node none;
    const auto* found = memberOf(&values, key);
    return found != nullptr && found->kind == yaml::Node::Kind::Map ? *found : none;
}

const yaml::Node& keyIn(const yaml::Node& values, std::string_view key)
{
    const auto found =
        std::ranges::find_if(values.members, [&](const yaml::Member& one) { return one.key.text() == key; });
    return found == values.members.end() ? values : found->key;
}

bool isGiven(const yaml::Node* value)
{
    return value != nullptr && !value->isNull() &&
        (!value->items.empty() || !value->members.empty() || !value->scalar.empty());
}

void setAntiAffinity(yaml::Node& pod, const std::string& strength, const std::map<std::string, std::string>& labels,
    const std::string& topologyKey)
{
    if (isTemplate(strength)) {
        setText(memberFor(pod, "affinity"), strength);
        return;
    }
    if (strength != "hard" && strength != "soft")
        return;
    yaml::Node term = written("{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {}}}", pod);
    for (const auto& [name, value] : labels)
        setText(memberFor(memberFor(memberFor(term, "labelSelector"), "matchLabels"), name), value);
    if (!topologyKey.empty())
        setText(memberFor(term, "topologyKey"), topologyKey);
    yaml::Node& rules = memberFor(memberFor(pod, "affinity"), "podAntiAffinity");
    rules = written("{requiredDuringSchedulingIgnoredDuringExecution: [{}]}", pod);
    if (strength == "hard") {
        rules.members.front().value.items.front() = std::move(term);
        return;
    }
    rules = written("{preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {}}]}", pod);
    memberFor(rules.members.front().value.items.front(), "podAffinityTerm") = std::move(term);
}

} // namespace halab::deploy::kubernetes
