#pragma once

// Reads Podman Quadlet files: .container units and the networks, volumes and pods that they refer to.

#include "deploy/sources/docker_run.h"

#include <map>
#include <string>
#include <vector>

namespace halab::deploy::systemd {

/// The containers and networks that Podman Quadlet files (systemd units for containers) define on one machine.
struct Quadlets {
    std::string machine;
    std::map<std::string, DockerNetwork> networks;
    /// The equivalent `podman run` command of each container.
    std::vector<DockerRun> runs;
};

/// Returns the Quadlet units in the input, grouped by machine.
std::vector<Quadlets> readQuadlets(DeploymentInput& input);

} // namespace halab::deploy::systemd
