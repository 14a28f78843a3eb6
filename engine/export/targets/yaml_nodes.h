#pragma once

// Builds YAML nodes, and embeds users' YAML in manifests and chart values.

#include "base/result.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_editor.h"
#include "settings/yaml_values.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

using deploy::kubernetes::ensureMember;

/// Parses `text` and resolves its merge keys. Returns a null node if it is invalid.
yaml::Node parseResolvedYaml(const std::string& text);
/// Returns a scalar that is a string, even if it looks like a number.
yaml::Node makeStringNode(std::string text);
yaml::Node makeListNode(std::vector<yaml::Node> items);
/// Removes a member and returns its value, or a null node.
yaml::Node takeMember(yaml::Node& map, std::string_view key);
/// Makes every scalar below `node` a string.
void convertToStrings(yaml::Node& node);

std::string indentedText(std::string_view text, std::size_t spaces);

/// Returns the text of `node` for use inside a manifest or chart values, where types are strict and the file's anchors
/// are missing. Returns the user's `lines`, with their comments, if they mean the same there.
deploy::AnnotatedLines embeddableLines(deploy::AnnotatedLines lines, yaml::Node node);

/// Adds the members of `defaults` that the map at `path` lacks, recursively.
Status addMissingMembers(deploy::YamlEditor& file, const yaml::Node& defaults, const deploy::EditReason& reason,
    const deploy::YamlPath& path = {});

} // namespace halab::exports
