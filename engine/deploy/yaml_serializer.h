#pragma once

// Serializes YAML nodes that have no usable source text: chart values, and flow-style lists that are needed in block
// style.

#include "base/yaml.h"

#include <string>

namespace halab::deploy {

/// Returns a map or list as block-style YAML.
std::string toBlockYaml(const yaml::Node& node);

} // namespace halab::deploy
