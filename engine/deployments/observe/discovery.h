#pragma once

// Finds additional servers that the observed ones refer to: the Alertmanagers of a Prometheus, and the peers of an
// Alertmanager. It sends no requests. To query them, add them to the ClusterObserver.

#include "observe/observation.h"

#include <string>
#include <vector>

namespace halab::observe {

/// A server that has not been queried yet. It is known only because a queried server refers to it, for example in a
/// peer list.
struct DiscoveredServer {
    ServerAddress address{};
    deploy::ServerKind kind = deploy::ServerKind::Other;
    std::string discoveredBy{}; ///< The name of the first observed server that refers to the discovered server.
    /// True if only the host of `address` is known, because the server was found in an Alertmanager's peer list. That
    /// list has only gossip addresses, so scheme, port and path were copied from the listing Alertmanager.
    bool isAddressGuessed = false;
};

/// Returns the additional servers that the queried servers refer to, in order of discovery.
/// If every Alertmanager of the cluster was already queried, the Alertmanager URLs listed by a Prometheus are ignored.
/// Such a URL may only look new, because the user can reach the same Alertmanager under another name or through a
/// forwarded port.
std::vector<DiscoveredServer> discoverServers(const ClusterObservation& observation);

/// Returns the gossip addresses of the peers that were not queried. Their web ports are unknown.
std::vector<std::string> unqueriedPeerAddresses(const ClusterObservation& observation);

/// Returns the names of possible Alertmanagers that could not be queried, because they are down or deny access. Each of
/// these servers could be a gossip peer listed by unqueriedPeerAddresses().
std::vector<std::string> unavailableAlertmanagers(const ClusterObservation& observation);

/// Merges servers whose addresses lead to the same process, keeping the first. If the user gave a duplicate's address,
/// that address is added to `aliasAddresses` of the kept server. Also removes unavailable servers whose address was
/// guessed.
ClusterObservation withoutDuplicateServers(ClusterObservation observation);

/// Parses the URL to which a Prometheus posts alerts, and strips the API path. Returns an error if the URL is invalid.
Result<ServerAddress> alertmanagerBaseAddress(const std::string& url);

} // namespace halab::observe
