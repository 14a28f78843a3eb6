#include "deploy/yaml_values.h"

#include "base/durations.h"
#include "base/gotext.h"

#include <algorithm>

namespace halab::deploy {

const yaml::Node* memberOf(const yaml::Node* node, std::string_view key)
{
    if (node == nullptr || node->kind != yaml::Node::Kind::Map)
        return nullptr;
    const yaml::Node* value = node->find(key);
    return value == nullptr || value->isNull() ? nullptr : value;
}

const std::vector<yaml::Node>& itemsOf(const yaml::Node* node)
{
    static const std::vector<yaml::Node> empty;
    return node != nullptr && node->kind == yaml::Node::Kind::Sequence ? node->items : empty;
}

SourceLocation locationOf(const yaml::Node& node, const std::string& file)
{
    return {.file = file, .line = node.line, .column = node.column};
}

SourceValue scalarOf(const yaml::Node* node, const std::string& file)
{
    if (node == nullptr || node->kind != yaml::Node::Kind::Scalar)
        return {};
    return {.value = node->scalar, .location = locationOf(*node, file), .known = !isTemplate(node->scalar)};
}

std::map<std::string, std::string> stringMapOf(const yaml::Node* node)
{
    std::map<std::string, std::string> out;
    if (node != nullptr && node->kind == yaml::Node::Kind::Map)
        for (const auto& [key, value] : node->members)
            out[key.scalar] = value.scalar;
    return out;
}

std::optional<Duration> durationOf(const yaml::Node* node)
{
    if (node == nullptr || node->kind != yaml::Node::Kind::Scalar)
        return std::nullopt;
    const auto duration = parseDuration(node->scalar);
    return duration ? std::optional(*duration) : std::nullopt;
}

bool isTemplate(std::string_view text)
{
    return text.find("{{") != std::string_view::npos || text.find("${") != std::string_view::npos;
}

std::string canonicalYaml(const yaml::Node& node, const std::vector<std::string_view>& excludedKeys)
{
    if (node.kind == yaml::Node::Kind::Null)
        return "null";
    if (node.kind == yaml::Node::Kind::Scalar)
        return goQuote(node.scalar);
    std::string out;
    if (node.kind == yaml::Node::Kind::Sequence) {
        for (const auto& item : node.items)
            out += canonicalYaml(item) + ",";
        return "[" + out + "]";
    }
    std::map<std::string_view, const yaml::Node*> members; // the last duplicate key wins
    for (const auto& [key, value] : node.members)
        if (std::ranges::find(excludedKeys, key.text()) == excludedKeys.end())
            members[key.text()] = &value;
    for (const auto& [key, value] : members)
        out += goQuote(key) + ":" + canonicalYaml(*value) + ",";
    return "{" + out + "}";
}

} // namespace halab::deploy
