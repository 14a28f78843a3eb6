#pragma once

// Builds and changes parsed YAML nodes. To keep a user's comments and style, use YamlEditor instead.

#include "base/yaml.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::yaml {

/// Parses `text` and resolves its merge keys. Returns a null node if it is invalid.
Node parseResolvedYaml(const std::string& text);
/// Returns a scalar that is a string, even if it looks like a number.
Node makeStringNode(std::string text);
Node makeListNode(std::vector<Node> items);

/// Returns the value of `key`, inserting a null value if it is missing.
Node& ensureMember(Node& map, std::string_view key);
/// Removes a member and returns its value, or a null node.
Node takeMember(Node& map, std::string_view key);
/// Turns `node` into a scalar with the value `text`.
void setScalar(Node& node, std::string_view text);
/// Gives `node` and all its descendants the line and column of `locationNode`.
void setPosition(Node& node, const Node& locationNode);

/// Returns `text` with each non-empty line indented by `spaces`.
std::string indentedText(std::string_view text, std::size_t spaces);

} // namespace halab::yaml
