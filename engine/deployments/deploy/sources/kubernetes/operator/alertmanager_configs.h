#pragma once

// Converts prometheus-operator's AlertmanagerConfig fields to alertmanager.yml settings.
//
// The operator inlines the values of Secrets. HA Lab instead turns each Secret reference into a `*_file` key with a
// path under /etc/alertmanager/secrets. This keeps the referenced values out of clusters and exports.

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
