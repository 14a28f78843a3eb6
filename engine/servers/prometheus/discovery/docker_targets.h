#pragma once

// Converts Docker's lists of containers and networks into targets.

#include "base/json.h"
#include "prometheus/config/discovery_config.h"

#include <vector>

namespace halab::prometheus {

struct DockerTargetOptions {
    long long port = 80; ///< The port to scrape on containers that expose no TCP port.
    std::string hostNetworkingHost;
    /// If true, only one network of each container is used: the network whose name sorts first.
    bool matchFirstNetwork = false;
    /// Since 3.0: a container that shares another container's network gets that container's address.
    bool followsSharedNetworks = false;
};

/// Returns one target per container, network and TCP port. A container without a TCP port gets one target per network.
/// `containers` and `networks` are responses of the Docker API.
std::vector<TargetGroup> dockerTargets(
    const json::Value& containers, const json::Value& networks, const DockerTargetOptions& options);

} // namespace halab::prometheus
