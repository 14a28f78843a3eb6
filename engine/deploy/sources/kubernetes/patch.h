#pragma once

// Applies kustomize patches and other edits to YAML nodes. A patched value takes the position of the value it replaces,
// so positions always refer to the patched file.

#include "base/yaml.h"

#include <string_view>

namespace halab::deploy::kubernetes {

/// Applies a strategic merge patch. Lists with a merge key, such as `name`, are merged by it; other lists are replaced.
void mergePatch(yaml::Node& base, const yaml::Node& patch);

/// Applies the `add`, `replace` and `remove` operations of a JSON Patch (RFC 6902). Returns false at the first one that
/// fails or is unsupported.
bool applyJsonPatch(yaml::Node& base, const yaml::Node& operations);

/// Returns the value of `key`, inserting a null value if it is missing.
yaml::Node& ensureMember(yaml::Node& map, std::string_view key);
/// Turns `node` into a scalar with the value `text`.
void setScalar(yaml::Node& node, std::string_view text);
/// Gives `node` and all its descendants the line and column of `locationNode`.
void setPosition(yaml::Node& node, const yaml::Node& locationNode);

} // namespace halab::deploy::kubernetes
