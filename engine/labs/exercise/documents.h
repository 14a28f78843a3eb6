#pragma once

// A cache of the nodes' parsed YAML files, which the checks and the guide read often and which rarely change.

#include "base/yaml.h"

#include <string>

namespace halab::lab {

/// Returns the first YAML document in `text`, parsed as Prometheus and Alertmanager do, or nullptr if it is invalid.
/// The pointer is valid until the next call on this thread.
const yaml::Node* parseYamlCached(const std::string& text);

} // namespace halab::lab
