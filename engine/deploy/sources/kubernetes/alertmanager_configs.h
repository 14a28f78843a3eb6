#pragma once

// Converts prometheus-operator's AlertmanagerConfig fields to alertmanager.yml settings.
//
// The operator inlines the values of Secrets. Here each becomes a `*_file` key under /etc/alertmanager/secrets, so that
// no secret ends up in a cluster or an export.

#include "base/yaml.h"

#include <string>

namespace halab::deploy::kubernetes {

/// Converts the `spec` of an AlertmanagerConfig. `namePrefix`, such as "monitoring/team/", is prepended to the names of
/// receivers and time intervals.
yaml::Node convertAlertmanagerConfig(const yaml::Node& spec, const std::string& namePrefix);

/// Converts `alertmanagerConfiguration.global` of an Alertmanager resource to the `global` section.
yaml::Node convertGlobalConfig(const yaml::Node& global);

/// Appends `namespace="NAME"` to the matcher list `map[key]`, creating the list if needed.
void addNamespaceMatcher(yaml::Node& map, std::string_view key, const std::string& nameSpace);

} // namespace halab::deploy::kubernetes
