#pragma once

// Embeds users' YAML in manifests and chart values.

#include "base/result.h"
#include "base/yaml.h"
#include "deploy/yaml_editor.h"

namespace halab::exports {

/// Makes every scalar below `node` a string.
void convertToStrings(yaml::Node& node);

/// Returns the text of `node` for use inside a manifest or chart values, where types are strict and the file's anchors
/// are missing. Returns the user's `lines`, with their comments, if they mean the same there.
deploy::AnnotatedLines embeddableLines(deploy::AnnotatedLines lines, yaml::Node node);

/// Adds the members of `defaults` that the map at `path` lacks, recursively.
Status addMissingMembers(deploy::YamlEditor& file, const yaml::Node& defaults, const deploy::EditReason& reason,
    const deploy::YamlPath& path = {});

} // namespace halab::exports
