#pragma once

// Maps the servers' settings to the fields of prometheus-operator 0.93, and back. One table serves both directions.
//
// The settings of a server are one YAML map: the content of prometheus.yml, `flags` with the flags by name, `web` with
// the content of --web.config.file, and `gossip` with that of --cluster.tls-config.

#include "base/yaml.h"
#include "deploy/deployment.h"

#include <functional>
#include <string>
#include <string_view>

namespace halab::exports {

/// Called for a value that the operator reads only from a Secret, such as a user name. Returns the path of the secret
/// file for it.
using SecretFileProvider = std::function<std::string(const std::string& key, const std::string& value)>;

/// Returns the spec fields for `settings`. Leaves out the settings that have no field.
yaml::Node toOperatorFields(
    deploy::ServerKind kind, const yaml::Node& settings, const SecretFileProvider& provideSecret);
/// Returns the settings that the fields of `spec` stand for.
yaml::Node fromOperatorFields(deploy::ServerKind kind, const yaml::Node& spec);

/// Converts the `tls_config` of a scrape job, which may be nullptr.
yaml::Node toOperatorTlsConfig(const yaml::Node* config);

bool hasOperatorField(deploy::ServerKind kind, const std::string& flag);
/// Returns the parts of `spec` that fromOperatorFields() does not read, at any depth.
yaml::Node withoutMappedFields(deploy::ServerKind kind, yaml::Node spec);

} // namespace halab::exports
