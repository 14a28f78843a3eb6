#pragma once

// The answer of AddressResolver: which socket an address reaches, and which servers it is meant for.

#include "deploy/deployment.h"
#include "lint/finding_message.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::lint {

/// What a connection to an address reaches.
enum class AddressReach {
    WebSocket, ///< Of a Prometheus or an Alertmanager.
    GossipSocket,
    Nothing,
    Unknown, ///< The files do not tell, or another program answers. Never treat it as reachable.
};

/// Why an address reaches nothing.
enum class AddressObstacle {
    None,
    NoServer, ///< The files have no such host, or no server at this port of the machine.
    ClosedPort,
    OwnLocalhost, ///< The address is the localhost of the sender's own container.
    HostPortInsideNetwork, ///< The port is a published one, but the host is the container.
    PortNotPublished, ///< The host is the machine, which does not forward this port at this address.
    BoundElsewhere, ///< The server listens only on another address, usually loopback.
    OtherNetwork, ///< The container's name resolves only on networks that the sender is not on.
    NotSelected, ///< The selector of the Service does not match the pods.
    NoServicePort,
};

struct ResolvedAddress {
    AddressReach reach = AddressReach::Unknown;
    AddressObstacle obstacle = AddressObstacle::None;
    /// The servers that the address is meant for, also if it does not reach them.
    std::vector<const deploy::DeployedServer*> servers = {};
    /// The Service or proxy that the address refers to, or nullptr if there is none.
    const deploy::ServiceFrontend* frontend = nullptr;
    std::uint16_t port = 0; ///< The servers' own port that the address is meant for. 0 if the address has none.
    /// False if the address may belong to a host that the files do not define.
    bool isKnown = true;

    bool resolvesToNothing() const { return isKnown && servers.empty() && frontend == nullptr; }
    bool includes(const deploy::DeployedServer& server) const;
    /// Returns true if the host is unknown, and the port does not rule out `server`.
    bool mayReferTo(const deploy::DeployedServer& server) const;
    /// Returns true if the address leads outside the site (host name scope) of `server`. Returns false if it resolves
    /// to a server in that site, or to any ServiceFrontend, such as a Service or proxy.
    bool isOutsideSiteOf(const deploy::DeployedServer& server) const;
};

/// Returns a sentence that says why `from` reaches nothing at `address`.
FindingMessage describeObstacle(
    const deploy::DeployedServer& from, const std::string& address, const ResolvedAddress& resolved);
/// Returns how to remove the obstacle, or an empty string if only the caller can tell.
std::string adviceForObstacle(const std::string& address, const ResolvedAddress& resolved);

} // namespace halab::lint
