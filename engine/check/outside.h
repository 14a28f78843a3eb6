#pragma once

// Determines whether peers on other machines can reach an Alertmanager container. They see only its published ports.

#include "check/view.h"

#include <string>

namespace halab::deploy::lint {

enum class FromOutside {
    Nobody, ///< as far as the files show, no peer needs a published port
    Closed, ///< peers on other machines need the gossip port, but it is not published
    /// Peers on other machines connect through a published gossip port.
    Published,
};

/// Returns whether peers on other machines can reach the gossip port of this Alertmanager.
FromOutside fromOutside(const View& view, const Server& server);

/// Returns the port mappings that expose the gossip port beyond the machine.
std::vector<Published> publishedGossip(const Server& server);

/// Returns the port of --cluster.advertise-address, or the gossip listen port if there is none.
std::string gossipPortOutside(const Server& server);

} // namespace halab::deploy::lint
