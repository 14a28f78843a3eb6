#pragma once

// Parses `docker run`, `docker network create` and their Podman equivalents.

#include "deploy/sources/container.h"
#include "deploy/sources/docker_network.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// A parsed `docker run` command.
struct DockerRun {
    DockerContainer container;
    std::vector<std::string> networks, networkAliases;
    std::vector<std::pair<std::string, std::string>> extraHosts; ///< (host name, address) pairs from --add-host.
};

/// Parses a `docker run` or `docker create` command whose working directory is `folder`. Returns std::nullopt for other
/// commands, or if the command names no image.
std::optional<DockerRun> readDockerRun(
    DeploymentInput& input, const std::vector<SourceValue>& words, const std::string& folder);

/// Parses `docker network create` into the network's name and settings. Returns std::nullopt for other commands.
std::optional<std::pair<std::string, DockerNetwork>> readNetworkCreate(const std::vector<SourceValue>& words);

} // namespace halab::deploy
