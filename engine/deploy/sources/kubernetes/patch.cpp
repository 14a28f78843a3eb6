#include "deploy/sources/kubernetes/patch.h"

#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

void replace(Node& old, const Node& value)
{
    Node where;
    where.line = old.line;
    where.column = old.column;
    old = value;
    putAt(old, where);
}

/// Returns the key that identifies the items of the field `list`, or an empty string if a patch replaces that list.
std::string_view nameOfItems(std::string_view list)
{
    struct Known {
        std::string_view list, name;
    };
    constexpr std::array<Known, 8> all{{{"containers", "name"}, {"initContainers", "name"}, {"env", "name"},
        {"volumes", "name"}, {"volumeMounts", "mountPath"}, {"ports", "port"},
        {"topologySpreadConstraints", "topologyKey"}, {"hostAliases", "ip"}}};
    const auto found = std::ranges::find(all, list, &Known::list);
    return found == all.end() ? std::string_view{} : found->name;
}

std::string nameOfItem(const Node& item, std::string_view name)
{
    const std::string given = memberText(&item, name);
    return given.empty() && name == "port" ? memberText(&item, "containerPort") : given;
}

void mergeItems(Node& base, const Node& patch, std::string_view name)
{
    for (const Node& item : patch.items) {
        const std::string wanted = nameOfItem(item, name);
        const auto found =
            std::ranges::find_if(base.items, [&](const Node& one) { return nameOfItem(one, name) == wanted; });
        const bool isThere = found != base.items.end() && !wanted.empty();
        if (memberText(&item, "$patch") == "delete") {
            if (isThere)
                base.items.erase(found);
        } else if (isThere) {
            mergePatch(*found, item);
        } else {
            base.items.push_back(item);
            putAt(base.items.back(), base);
        }
    }
}

Node* findIn(Node& map, std::string_view key)
{
    const auto found =
        std::ranges::find_if(map.members, [&](const yaml::Member& member) { return member.key.text() == key; });
    return found == map.members.end() ? nullptr : &found->value;
}

std::string unescaped(std::string_view part)
{
    std::string out;
    for (std::size_t i = 0; i < part.size(); ++i) {
        const bool isEscape = part[i] == '~' && i + 1 < part.size();
        out += !isEscape ? part[i] : part[i + 1] == '1' ? '/' : '~';
        i += isEscape ? 1 : 0;
    }
    return out;
}

/// Parses a JSON Pointer token as an index into `list`; "-" means its end. Returns std::nullopt if it is invalid or
/// beyond the end.
std::optional<std::size_t> indexIn(const Node& list, std::string_view part)
{
    std::size_t index = 0;
    const auto [end, error] = std::from_chars(part.data(), part.data() + part.size(), index);
    if (part == "-")
        return list.items.size();
    return error == std::errc{} && end == part.data() + part.size() && index <= list.items.size() ? std::optional(index)
                                                                                                  : std::nullopt;
}

/// Applies one JSON Patch operation to the child of `parent` with the key or index `token`.
bool applyTo(Node& parent, const std::string& last, std::string_view operation, const Node* value)
{
    const bool removes = operation == "remove";
    if (!removes && value == nullptr)
        return false;
    if (parent.kind == Node::Kind::Sequence) {
        const auto index = indexIn(parent, last);
        if (!index || (operation != "add" && *index == parent.items.size()))
            return false;
        const auto at = parent.items.begin() + static_cast<std::ptrdiff_t>(*index);
        if (removes)
            parent.items.erase(at);
        else if (operation == "replace")
            replace(*at, *value);
        else
            putAt(*parent.items.insert(at, *value), parent);
        return true;
    }
    if (removes)
        return std::erase_if(parent.members, [&](const auto& member) { return member.key.text() == last; }) > 0;
    replace(memberFor(parent, last), *value);
    return true;
}

bool applyOperation(Node& base, const Node& operation)
{
    const std::string word = memberText(&operation, "op");
    const std::string path = memberText(&operation, "path");
    if ((word != "add" && word != "replace" && word != "remove") || !path.starts_with('/'))
        return false;
    Node* parent = &base;
    std::string_view left = std::string_view(path).substr(1);
    for (auto slash = left.find('/'); slash != std::string_view::npos; slash = left.find('/')) {
        const std::string part = unescaped(left.substr(0, slash));
        left.remove_prefix(slash + 1);
        if (parent->kind == Node::Kind::Sequence) {
            const auto index = indexIn(*parent, part);
            parent = index && *index < parent->items.size() ? &parent->items[*index] : nullptr;
        } else {
            parent = findIn(*parent, part);
        }
        if (parent == nullptr)
            return false;
    }
    return applyTo(*parent, unescaped(left), word, operation.find("value"));
}

} // namespace

void putAt(Node& node, const Node& where)
{
    node.line = where.line;
    node.column = where.column;
    node.anchorLine = node.anchorColumn = 0;
    for (Node& item : node.items)
        putAt(item, node);
    for (yaml::Member& member : node.members) {
        putAt(member.key, node);
        putAt(member.value, node);
    }
}

Node& memberFor(Node& map, std::string_view key)
{
    if (Node* found = findIn(map, key))
        return *found;
    map.kind = Node::Kind::Map;
    Node name;
    setText(name, key);
    map.members.push_back({std::move(name), Node{}});
    putAt(map.members.back().key, map);
    putAt(map.members.back().value, map);
    return map.members.back().value;
}

void setText(Node& node, std::string_view text)
{
    node.kind = Node::Kind::Scalar;
    node.scalar = text;
    node.items.clear();
    node.members.clear();
}

void mergePatch(Node& base, const Node& patch)
{
    if (patch.kind != Node::Kind::Map || base.kind != Node::Kind::Map || memberText(&patch, "$patch") == "replace") {
        replace(base, patch);
        return;
    }
    for (const auto& [key, value] : patch.members) {
        const auto name = key.text();
        Node* old = findIn(base, name);
        if (value.isNull() || memberText(&value, "$patch") == "delete")
            std::erase_if(base.members, [&](const auto& member) { return member.key.text() == name; });
        else if (old == nullptr)
            replace(memberFor(base, name), value);
        else if (value.kind == Node::Kind::Sequence && old->kind == Node::Kind::Sequence && !nameOfItems(name).empty())
            mergeItems(*old, value, nameOfItems(name));
        else
            mergePatch(*old, value);
    }
}

bool applyOperations(Node& base, const Node& operations)
{
    return std::ranges::all_of(operations.items, [&](const Node& one) { return applyOperation(base, one); });
}

} // namespace halab::deploy::kubernetes
