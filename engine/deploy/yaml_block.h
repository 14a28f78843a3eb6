#pragma once

// Extracts a YAML value from the user's file as a standalone text, keeping its comments and removing the common
// indentation.

#include "base/yaml.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::deploy {

/// Returns the source lines of `node`, or std::nullopt if it is in flow style or not in `fileText`. The node's line
/// numbers count the first line of `fileText` as line `firstLine`. `node` may contain defaults that were added after
/// parsing.
std::optional<std::string> extractYamlBlock(std::string_view fileText, const yaml::Node& node, int firstLine = 1);

} // namespace halab::deploy
