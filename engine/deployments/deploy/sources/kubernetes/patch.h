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

} // namespace halab::deploy::kubernetes
