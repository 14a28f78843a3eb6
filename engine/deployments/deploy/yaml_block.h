#pragma once

// Extracts a YAML value from the user's file as a standalone text, keeping its comments and removing the common
// indentation.

#include "base/yaml.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::deploy {

/// Returns the unindented source lines of `node`. Returns std::nullopt if the node is in flow style or is not in
/// `fileText`. `firstLine` is the line number at which `fileText` starts. `node` may contain defaults that were added
/// after parsing.
std::optional<std::string> extractYamlBlock(std::string_view fileText, const yaml::Node& node, int firstLine = 1);

} // namespace halab::deploy
