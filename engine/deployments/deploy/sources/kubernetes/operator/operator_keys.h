#pragma once

// Finds the keys of an alertmanager.yml that prometheus-operator refuses. If an Alertmanager resource has an
// alertmanagerConfigSelector, the operator parses the file strictly with types of its own, which lag behind those of
// Alertmanager. After an unknown key it creates no StatefulSet. The check and the export for Helm use this.

#include "base/yaml.h"

#include <string>
#include <string_view>

namespace halab::deploy::kubernetes {

enum class OperatorRelease {
    Oldest, ///< 0.87, the oldest release that exports are tried with.
    Current, ///< 0.93, which comes with kube-prometheus-stack 88.5.3.
};

/// Returns whether `release` refuses `key` in the map named `section`, or in an item of the list of that name.
bool isRefusedByOperator(std::string_view section, const std::string& key, OperatorRelease release);

/// Returns the first key in `configuration` that `release` does not know, or nullptr.
const yaml::Node* findKeyRefusedByOperator(const yaml::Node& configuration, OperatorRelease release);

} // namespace halab::deploy::kubernetes
