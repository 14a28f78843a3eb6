#include "base/yaml_access.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace halab::yaml {

const Node* memberOf(const Node* node, std::string_view key)
{
    if (node == nullptr || node->kind != Node::Kind::Map)
        return nullptr;
    const Node* value = node->find(key);
    return value == nullptr || value->isNull() ? nullptr : value;
}

const std::vector<Node>& itemsOf(const Node* node)
{
    static const std::vector<Node> empty;
    return node != nullptr && node->kind == Node::Kind::Sequence ? node->items : empty;
}

std::map<std::string, std::string> stringMapOf(const Node* node)
{
    std::map<std::string, std::string> out;
    if (node != nullptr && node->kind == Node::Kind::Map)
        for (const auto& [key, value] : node->members)
            out[key.scalar] = value.scalar;
    return out;
}

std::string memberText(const Node* node, std::string_view key)
{
    const auto* value = memberOf(node, key);
    return value != nullptr && value->kind == Node::Kind::Scalar ? value->scalar : std::string();
}

const Node* memberAt(const Node* node, std::string_view path)
{
    while (node != nullptr && !path.empty()) {
        const auto key = path.substr(0, path.find('.'));
        node = memberOf(node, key);
        path.remove_prefix(std::min(path.size(), key.size() + 1));
    }
    return node;
}

const std::vector<Node>& itemsOf(const Node* node, std::string_view key) { return itemsOf(memberOf(node, key)); }

const Node* nodeAt(const Node& root, const std::vector<std::string>& path)
{
    const Node* node = &root;
    for (const std::string& step : path) {
        const auto& items = itemsOf(node);
        std::size_t index = items.size();
        std::from_chars(step.data(), step.data() + step.size(), index);
        node = index < items.size() ? &items[index] : memberOf(node, step);
    }
    return node;
}

void forEachNode(const Node& node, const std::function<void(const Node&)>& visit)
{
    visit(node);
    for (const Node& item : node.items)
        forEachNode(item, visit);
    for (const Member& member : node.members)
        forEachNode(member.value, visit);
}

void removeOverriddenMembers(Node& node)
{
    std::set<std::string> seen;
    for (auto i = std::ssize(node.members); i-- > 0;)
        if (const auto member = node.members.begin() + i; seen.insert(member->key.scalar).second)
            removeOverriddenMembers(member->value);
        else
            node.members.erase(member);
    for (Node& item : node.items)
        removeOverriddenMembers(item);
}

} // namespace halab::yaml
