#pragma once

// Containers with peers on other machines, which only see the ports that are published.

#include "check/view.h"

#include <string>

namespace halab::deploy::lint {

enum class FromOutside {
    Nobody, ///< comes in by ports, as far as the files tell
    Closed, ///< peers do, and the port for gossip is not published
    Published,
};

/// How the peers of an Alertmanager on other machines come in.
FromOutside fromOutside(const View& view, const Server& server);

/// The ports at which gossip is published beyond the machine.
std::vector<Published> publishedGossip(const Server& server);

/// The port that peers on other machines use: of the address that it tells them, or its own.
std::string gossipPortOutside(const Server& server);

} // namespace halab::deploy::lint
