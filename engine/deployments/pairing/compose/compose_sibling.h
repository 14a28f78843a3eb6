#pragma once

// Derives the definition of a second Compose service from that of the first.

#include "deploy/sources/compose/service.h"
#include "pairing/copy_rules.h"

#include <string>

namespace halab::pairing {

/// Classifies the keys of a service.
const CopyTable& composeCopyRules();

/// Returns the mount that holds the data of `server`, or nullptr if there is none or it also holds its configuration.
const deploy::ContainerVolume* findDataMount(
    const deploy::compose::ComposeService& service, const deploy::DeployedServer& server);

/// Merges `later` into `definition`, as Compose merges an override file.
void mergeServiceDefinition(yaml::Node& definition, const yaml::Node& later);

/// Removes what only the container of `first` can have: fixed addresses, aliases, ports, the routes of a reverse proxy,
/// and a health check that would ask that container. Appends `suffix` to its names.
void removeIdentity(yaml::Node& definition, const deploy::DeployedServer& first, const std::string& suffix);

/// Sets `name` in `labels` or `environment`, which may be a list or a map.
void setEntry(yaml::Node& definition, std::string_view key, const std::string& name, const std::string& value);

/// Returns the source of the mount at `target` as it is written, or an empty string.
std::string findMountSource(const yaml::Node& definition, const std::string& target);
void setMountSource(yaml::Node& definition, const std::string& target, const std::string& source);

/// Returns the short syntax of a published port, as a list item.
std::string formatPortItem(const std::string& address, std::uint16_t hostPort, std::uint16_t port, bool isUdp = false);

} // namespace halab::pairing
