#pragma once

// Serializes YAML nodes that have no usable source text. To keep a user's comments and style, use base/edit instead.

#include "base/yaml.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::yaml {

/// Returns a map or list in block style, with each list item starting on the line of its dash.
std::string formatYaml(const Node& node);
/// Like formatYaml(), but a list item that is a map or a list starts below its dash, so that each key has its own line.
std::string toBlockYaml(const Node& node);

/// Returns `node` on one line.
std::string formatFlowYaml(const Node& node);
std::string formatFlowList(const std::vector<std::string>& texts);
/// Returns `text` as a scalar that is valid inside a flow collection, too.
std::string quoteInFlow(const std::string& text);

/// Serializes `node` with sorted keys, so that equivalent nodes give equal strings. Omits `excludedKeys` from the
/// top-level map.
std::string canonicalYaml(const Node& node, const std::vector<std::string_view>& excludedKeys = {});

} // namespace halab::yaml
