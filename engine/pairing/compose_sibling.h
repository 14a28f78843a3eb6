#pragma once

// Derives the definition of a second Compose service from that of the first.

#include "deploy/sources/compose/service.h"

#include <string>

namespace halab::pairing {

/// Returns the mount that holds the data of `server`, or nullptr if there is none or it also holds its configuration.
const deploy::ContainerVolume* findDataMount(
    const deploy::compose::ComposeService& service, const deploy::DeployedServer& server);

/// Merges `later` into `definition`, as Compose merges an override file.
void mergeServiceDefinition(yaml::Node& definition, const yaml::Node& later);

/// Removes what only one container can have: fixed addresses, aliases, ports, and the routes of a reverse proxy.
/// Appends `suffix` to its names.
void removeIdentity(yaml::Node& definition, const std::string& suffix);

/// Appends `suffix` to the source of the mount at `target`. Returns the new source, or an empty string.
std::string renameMountSource(yaml::Node& definition, const std::string& target, const std::string& suffix);

/// Returns the short syntax of a published port, as a list item.
std::string formatPortItem(const std::string& address, std::uint16_t hostPort, std::uint16_t port, bool isUdp = false);

} // namespace halab::pairing
