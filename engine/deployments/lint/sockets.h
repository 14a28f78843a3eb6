#pragma once

// The sockets on which a Prometheus or an Alertmanager listens, and the network namespace that they are in. Used by
// AddressResolver and by the lint rules for addresses.

#include "deploy/deployment.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

struct ServerSocket {
    enum class Role { Web, Gossip };

    Role role = Role::Web;
    std::string host; ///< The bind address. Empty for all addresses, and if a variable supplies it.
    std::uint16_t port = 0;
    bool isPortKnown = true; ///< False if `port` is only the default, because the flag's value is unknown.
    SourceLocation location; ///< The flag, or else the server.
};

/// Returns the web sockets of `server`, followed by its gossip socket. Returns none for other programs.
std::vector<ServerSocket> listSockets(const deploy::DeployedServer& server);

/// Returns the gossip socket of an Alertmanager, or std::nullopt if gossip is off.
std::optional<ServerSocket> findGossipSocket(const deploy::DeployedServer& server);

/// Returns true for a container or pod with its own network namespace, and so its own localhost.
bool hasOwnNetwork(const deploy::DeployedServer& server);

/// Returns true if both servers use the network namespace of the same machine.
bool shareMachineNetwork(const deploy::DeployedServer& first, const deploy::DeployedServer& second);

/// Returns true if a connection to the loopback address `host` reaches a socket that is bound to `boundHost`.
bool isSameLoopback(std::string_view host, std::string_view boundHost);

} // namespace halab::lint
