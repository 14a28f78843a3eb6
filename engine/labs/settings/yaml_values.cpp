#include "settings/yaml_values.h"

#include "base/durations.h"

namespace halab::deploy {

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

std::optional<Duration> durationOf(const yaml::Node* node)
{
    if (node == nullptr || node->kind != yaml::Node::Kind::Scalar)
        return std::nullopt;
    const auto duration = parseDuration(node->scalar);
    return duration ? std::optional(*duration) : std::nullopt;
}

bool isTemplate(std::string_view text) { return text.contains("{{") || text.contains("${"); }

} // namespace halab::deploy
