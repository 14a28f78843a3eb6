#pragma once

// Parses the volumes, configs and secrets that a compose service mounts.

#include "deploy/sources/compose/service.h"

namespace halab::deploy::compose {

/// Parses an entry of a service's `volumes`: "SOURCE:TARGET:MODE", "TARGET", or a map with `type`.
ContainerVolume readVolumeMount(
    const ComposeContext& context, const yaml::Node& node, const std::string& file, std::vector<Gap>& gaps);

/// Parses an entry of a service's `configs` or `secrets` as a file mount. Without a `target`, it is mounted in
/// `defaultFolder`.
ContainerVolume readConfigMount(const ComposeContext& context, const yaml::Node& node, const std::string& file,
    const std::map<std::string, TopLevelElements::Entry>& definitions, const std::string& defaultFolder);

/// Adds `volume`, replacing an existing one with the same target.
void addVolume(std::vector<ContainerVolume>& volumes, ContainerVolume volume);

} // namespace halab::deploy::compose
