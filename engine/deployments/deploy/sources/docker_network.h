#pragma once

// The properties of Docker networks that determine whether containers can reach each other.

#include "deploy/gaps.h"
#include "settings/source_value.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// A network defined by `docker network create`, a compose file or a Quadlet unit.
struct DockerNetwork {
    /// True for --internal, which blocks traffic to the outside.
    bool isInternal = false;
    std::string subnet; ///< The network's address range in CIDR notation. Empty if Docker chooses the range.
    bool isHostLocal = true; ///< True for a bridge. False for macvlan, ipvlan and overlay, which span machines.
};

/// Returns whether a container on `networks` can detect an address of its own that its peers can reach. That requires a
/// single, non-internal network with RFC 1918 addresses. nullptr stands for an unknown network.
Tristate detectsOwnAddress(const std::vector<const DockerNetwork*>& networks);

/// Returns true if other machines reach a container on `networks` only through published ports. Returns false if a
/// network is unknown (nullptr).
bool needsPublishedPorts(const std::vector<const DockerNetwork*>& networks);

/// The Gap::key of a container's own DNS settings.
inline constexpr char customDnsKey[] = "dns";

/// Returns the gap for a DNS setting of a container, such as "dns_search" or "--dns".
Gap customDnsGap(const std::string& setting, const SourceLocation& location);
/// Returns true if a container with these gaps may resolve short names that Docker does not know.
bool usesCustomDns(const std::vector<Gap>& gaps);

} // namespace halab::deploy
