#pragma once

// Determines whether peers on other machines can reach an Alertmanager container. They see only its published ports.

#include "lint/deployment_view.h"

#include <string>

namespace halab::lint {

enum class ExternalGossipAccess {
    /// The Alertmanager's gossip port need not be published. As far as the deployment files show, no peer depends on
    /// that.
    NotNeeded,
    Closed, ///< peers on other machines need the gossip port, but it is not published
    /// Peers on other machines connect through a published gossip port.
    Published,
};

/// Returns whether peers on other machines can reach the gossip port of this Alertmanager.
ExternalGossipAccess externalGossipAccessOf(const DeploymentView& view, const deploy::DeployedServer& server);

/// Returns the port mappings that expose the gossip port beyond the machine.
std::vector<deploy::PublishedPort> publishedGossipPorts(const deploy::DeployedServer& server);

/// Returns the port of --cluster.advertise-address, or the gossip listen port if there is none.
std::string advertisedGossipPort(const deploy::DeployedServer& server);

} // namespace halab::lint
