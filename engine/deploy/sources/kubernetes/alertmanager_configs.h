#pragma once

// The fields of prometheus-operator's AlertmanagerConfig in the words of an alertmanager.yml.
//
// The operator puts the values of Secrets into the file. Here each becomes a `*_file` key below
// /etc/alertmanager/secrets, so that no secret gets into a cluster or an export.

#include "base/yaml.h"

#include <string>

namespace halab::deploy::kubernetes {

/// Of its `spec`. `owner` stands before the names of its receivers and time intervals: "monitoring/team/".
yaml::Node asSettings(const yaml::Node& spec, const std::string& owner);

/// Of `alertmanagerConfiguration.global` of an Alertmanager.
yaml::Node asGlobalSettings(const yaml::Node& global);

/// Adds `namespace="NAME"` to a list of matchers, which is made if it is not there.
void addNamespaceMatcher(yaml::Node& map, std::string_view key, const std::string& nameSpace);

} // namespace halab::deploy::kubernetes
