#pragma once

// Finds additional servers that the observed ones refer to: the Alertmanagers of a Prometheus, and the peers of an
// Alertmanager. It sends no requests. To query them, add them to the ClusterObserver.

#include "running/observation.h"

#include <string>
#include <vector>

namespace halab::running {

/// A server that an observed server refers to, and that has not been queried.
struct DiscoveredServer {
    ServerAddress address{};
    deploy::ServerKind kind = deploy::ServerKind::Other;
    std::string discoveredBy{}; ///< The name of the first server that refers to it.
    /// True if scheme, port and path were copied from the Alertmanager that lists it as a peer. Alertmanager reports
    /// only the gossip addresses of its peers.
    bool isAddressGuessed = false;
};

/// Returns the servers that have not been queried yet, in order of discovery. The Alertmanagers of a Prometheus are
/// skipped if all cluster members were queried, because these may have been reached under another name or a forwarded
/// port.
std::vector<DiscoveredServer> discoverServers(const ClusterObservation& observation);

/// Returns the gossip addresses of the peers that were not queried. Their web ports are unknown.
std::vector<std::string> unqueriedPeerAddresses(const ClusterObservation& observation);

/// Returns the names of the servers that are down or deny access, and that may be Alertmanagers. Each could be one of
/// unqueriedPeerAddresses().
std::vector<std::string> unavailableAlertmanagers(const ClusterObservation& observation);

/// Merges entries whose addresses lead to the same process. The first one stays, and lists the other address in
/// `aliasAddresses` if the user gave it. Also removes unavailable servers whose address was guessed.
ClusterObservation withoutDuplicateServers(ClusterObservation observation);

/// Parses the URL to which a Prometheus posts alerts, and strips the API path. Returns an error if the URL is invalid.
Result<ServerAddress> alertmanagerBaseAddress(const std::string& url);

} // namespace halab::running
