#pragma once

// Parses the volumes, configs and secrets that a compose service mounts.

#include "deploy/sources/compose/service.h"

namespace halab::deploy::compose {

/// Parses an entry of a service's `volumes`: "SOURCE:TARGET:MODE", "TARGET", or a map with `type`.
Volume volumeOf(const Context& context, const yaml::Node& node, const std::string& file);

/// Parses an entry of a service's `configs` or `secrets` as a file mount. Without a `target`, it is mounted in
/// `defaultFolder`.
Volume configOf(const Context& context, const yaml::Node& node, const std::string& file,
    const std::map<std::string, Shared::Entry>& shared, const std::string& folder);

/// Adds `volume`, replacing an existing one with the same target.
void addVolume(std::vector<Volume>& volumes, Volume volume);

} // namespace halab::deploy::compose
