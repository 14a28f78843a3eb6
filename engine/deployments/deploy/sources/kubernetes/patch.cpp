#include "deploy/sources/kubernetes/patch.h"

#include "base/edit/yaml_nodes.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

void replaceKeepingPosition(Node& old, const Node& value)
{
    Node locationNode;
    locationNode.line = old.line;
    locationNode.column = old.column;
    old = value;
    setPosition(old, locationNode);
}

/// Returns the strategic merge key of a list field, such as "name" for "containers". Returns an empty string if a patch
/// replaces the whole list.
std::string_view mergeKeyOf(std::string_view list)
{
    struct ListMergeKey {
        std::string_view list, mergeKey;
    };
    constexpr std::array<ListMergeKey, 8> mergeKeys{{{"containers", "name"}, {"initContainers", "name"},
        {"env", "name"}, {"volumes", "name"}, {"volumeMounts", "mountPath"}, {"ports", "port"},
        {"topologySpreadConstraints", "topologyKey"}, {"hostAliases", "ip"}}};
    const auto found = std::ranges::find(mergeKeys, list, &ListMergeKey::list);
    return found == mergeKeys.end() ? std::string_view{} : found->mergeKey;
}

std::string mergeKeyValue(const Node& item, std::string_view mergeKey)
{
    const std::string value = memberText(&item, mergeKey);
    return value.empty() && mergeKey == "port" ? memberText(&item, "containerPort") : value;
}

void mergeItems(Node& base, const Node& patch, std::string_view mergeKey)
{
    const auto isReplaceDirective = [](const Node& item) {
        return item.members.size() == 1 && memberText(&item, "$patch") == "replace";
    };
    if (std::ranges::any_of(patch.items, isReplaceDirective)) {
        replaceKeepingPosition(base, patch);
        std::erase_if(base.items, isReplaceDirective);
        return;
    }
    for (const Node& item : patch.items) {
        const std::string itemId = mergeKeyValue(item, mergeKey);
        const auto found = std::ranges::find_if(
            base.items, [&](const Node& baseItem) { return mergeKeyValue(baseItem, mergeKey) == itemId; });
        const bool exists = found != base.items.end() && !itemId.empty();
        if (memberText(&item, "$patch") == "delete") {
            if (exists)
                base.items.erase(found);
        } else if (exists) {
            mergePatch(*found, item);
        } else {
            base.items.push_back(item);
            setPosition(base.items.back(), base);
        }
    }
}

Node* findMutableMember(Node& map, std::string_view key)
{
    const auto found =
        std::ranges::find_if(map.members, [&](const yaml::Member& member) { return member.key.text() == key; });
    return found == map.members.end() ? nullptr : &found->value;
}

std::string unescapePointerToken(std::string_view token)
{
    std::string out;
    for (std::size_t i = 0; i < token.size(); ++i) {
        const bool isEscape = token[i] == '~' && i + 1 < token.size();
        out += !isEscape ? token[i] : token[i + 1] == '1' ? '/' : '~';
        i += isEscape ? 1 : 0;
    }
    return out;
}

/// Parses a JSON Pointer token as an index into `list`; "-" means its end. Returns std::nullopt if it is invalid or
/// beyond the end.
std::optional<std::size_t> parseListIndex(const Node& list, std::string_view token)
{
    std::size_t index = 0;
    const auto [end, error] = std::from_chars(token.data(), token.data() + token.size(), index);
    if (token == "-")
        return list.items.size();
    return error == std::errc{} && end == token.data() + token.size() && index <= list.items.size()
        ? std::optional(index)
        : std::nullopt;
}

/// Applies one JSON Patch operation to the child of `parent` with the key or index `token`.
bool applyToChild(Node& parent, const std::string& token, std::string_view operation, const Node* value)
{
    const bool removes = operation == "remove";
    if (!removes && value == nullptr)
        return false;
    if (parent.kind == Node::Kind::Sequence) {
        const auto index = parseListIndex(parent, token);
        if (!index || (operation != "add" && *index == parent.items.size()))
            return false;
        const auto at = parent.items.begin() + static_cast<std::ptrdiff_t>(*index);
        if (removes)
            parent.items.erase(at);
        else if (operation == "replace")
            replaceKeepingPosition(*at, *value);
        else
            setPosition(*parent.items.insert(at, *value), parent);
        return true;
    }
    if (removes)
        return std::erase_if(parent.members, [&](const auto& member) { return member.key.text() == token; }) > 0;
    replaceKeepingPosition(ensureMember(parent, token), *value);
    return true;
}

bool applyOperation(Node& base, const Node& operation)
{
    const std::string op = memberText(&operation, "op");
    const std::string path = memberText(&operation, "path");
    if ((op != "add" && op != "replace" && op != "remove") || !path.starts_with('/'))
        return false;
    Node* parent = &base;
    std::string_view rest = std::string_view(path).substr(1);
    for (auto slash = rest.find('/'); slash != std::string_view::npos; slash = rest.find('/')) {
        const std::string token = unescapePointerToken(rest.substr(0, slash));
        rest.remove_prefix(slash + 1);
        if (parent->kind == Node::Kind::Sequence) {
            const auto index = parseListIndex(*parent, token);
            parent = index && *index < parent->items.size() ? &parent->items[*index] : nullptr;
        } else {
            parent = findMutableMember(*parent, token);
        }
        if (parent == nullptr)
            return false;
    }
    return applyToChild(*parent, unescapePointerToken(rest), op, operation.find("value"));
}

} // namespace

void mergePatch(Node& base, const Node& patch)
{
    if (patch.kind != Node::Kind::Map || base.kind != Node::Kind::Map || memberText(&patch, "$patch") == "replace") {
        replaceKeepingPosition(base, patch);
        return;
    }
    for (const auto& [key, value] : patch.members) {
        const auto name = key.text();
        Node* old = findMutableMember(base, name);
        if (value.isNull() || memberText(&value, "$patch") == "delete")
            std::erase_if(base.members, [&](const auto& member) { return member.key.text() == name; });
        else if (old == nullptr)
            replaceKeepingPosition(ensureMember(base, name), value);
        else if (value.kind == Node::Kind::Sequence && old->kind == Node::Kind::Sequence && !mergeKeyOf(name).empty())
            mergeItems(*old, value, mergeKeyOf(name));
        else
            mergePatch(*old, value);
    }
}

bool applyJsonPatch(Node& base, const Node& operations)
{
    return std::ranges::all_of(
        operations.items, [&](const Node& operation) { return applyOperation(base, operation); });
}

} // namespace halab::deploy::kubernetes
