#include "observe/discovery.h"

#include "observe/identity.h"

#include <algorithm>
#include <set>

namespace halab::observe {

namespace {

using deploy::ServerKind;

/// Returns the names that the queried Alertmanagers have in their gossip cluster.
std::set<std::string> queriedGossipNames(const ClusterObservation& observation)
{
    std::set<std::string> out;
    for (const ObservedServer& server : observation.servers)
        if (server.kind == ServerKind::Alertmanager)
            out.insert(server.responseJson("/api/v2/status")["cluster"]["name"].text());
    return out;
}

/// Returns the peers of `server` whose gossip names are not in `knownNames`.
std::vector<DiscoveredServer> findUnknownPeers(const ObservedServer& server, const std::set<std::string>& knownNames)
{
    std::vector<DiscoveredServer> out;
    const auto cluster = server.responseJson("/api/v2/status")["cluster"];
    for (std::size_t i = 0; i < cluster["peers"].size(); ++i) {
        const auto& peer = cluster["peers"].at(i);
        const auto gossip = splitHostPort(peer["address"].text());
        if (knownNames.contains(peer["name"].text()) || !gossip)
            continue;
        DiscoveredServer discovered{.address = server.address,
            .kind = ServerKind::Alertmanager,
            .discoveredBy = server.name,
            .isAddressGuessed = true};
        discovered.address.url.host = gossip->first;
        out.push_back(std::move(discovered));
    }
    return out;
}

} // namespace

Result<ServerAddress> alertmanagerBaseAddress(const std::string& url)
{
    auto address = parseServerAddress(url);
    HALAB_TRY(address);
    auto& path = address->url.path;
    for (const std::string_view suffix : {"/api/v2/alerts", "/api/v1/alerts"})
        if (path.ends_with(suffix))
            path.erase(path.size() - suffix.size());
    return address;
}

ClusterObservation withoutDuplicateServers(ClusterObservation observation)
{
    std::vector<ObservedServer> uniqueServers; // Servers given by the user come first.
    for (ObservedServer& server : observation.servers) {
        const auto first =
            std::ranges::find_if(uniqueServers, [&](const auto& other) { return isSameProcess(other, server); });
        if (first != uniqueServers.end() && server.discoveredBy.empty())
            first->aliasAddresses.push_back(server.address);
        else if (first == uniqueServers.end() && (!server.isAddressGuessed || server.isAvailable()))
            uniqueServers.push_back(std::move(server));
    }
    observation.servers = std::move(uniqueServers);
    assignServerNames(observation.servers);
    return observation;
}

std::vector<std::string> unavailableAlertmanagers(const ClusterObservation& observation)
{
    constexpr std::uint16_t prometheusPort = 9090;
    std::vector<std::string> out;
    for (const ObservedServer& server : observation.servers) {
        const bool mayBeAlertmanager = server.unavailableReason == UnavailableReason::Down ||
            server.unavailableReason == UnavailableReason::AccessDenied;
        if (!server.isAvailable() && mayBeAlertmanager && server.address.url.port != prometheusPort)
            out.push_back(server.name);
    }
    return out;
}

std::vector<std::string> unqueriedPeerAddresses(const ClusterObservation& observation)
{
    const auto knownNames = queriedGossipNames(observation);
    std::set<std::string> out;
    for (const ObservedServer& server : observation.servers) {
        const auto peers = server.responseJson("/api/v2/status")["cluster"]["peers"];
        for (std::size_t i = 0; i < peers.size(); ++i)
            if (!knownNames.contains(peers.at(i)["name"].text()))
                out.insert(peers.at(i)["address"].text());
    }
    return {out.begin(), out.end()};
}

std::vector<DiscoveredServer> discoverServers(const ClusterObservation& observation)
{
    std::vector<DiscoveredServer> out;
    const auto addIfNew = [&](const DiscoveredServer& discovered) {
        if (!std::ranges::contains(observation.servers, discovered.address, &ObservedServer::address) &&
            !std::ranges::contains(out, discovered.address, &DiscoveredServer::address))
            out.push_back(discovered);
    };
    const auto knownNames = queriedGossipNames(observation);
    const auto unqueriedPeers = unqueriedPeerAddresses(observation);
    const bool arePeersAccountedFor = unqueriedPeers.size() <= unavailableAlertmanagers(observation).size();
    const auto unavailableCount =
        static_cast<std::size_t>(std::ranges::count(observation.servers, false, &ObservedServer::isAvailable));
    for (const ObservedServer& server : observation.servers) {
        const auto active = server.responseJson("/api/v1/alertmanagers")["activeAlertmanagers"];
        // An unavailable server may be one of the Alertmanagers that this Prometheus sends to.
        const bool wereAllQueried = unqueriedPeers.empty() && knownNames.size() + unavailableCount >= active.size();
        for (std::size_t i = 0; i < active.size() && !wereAllQueried; ++i)
            if (auto address = alertmanagerBaseAddress(active.at(i)["url"].text()))
                addIfNew(
                    {.address = std::move(*address), .kind = ServerKind::Alertmanager, .discoveredBy = server.name});
        if (server.kind == ServerKind::Alertmanager && !arePeersAccountedFor)
            std::ranges::for_each(findUnknownPeers(server, knownNames), addIfNew);
    }
    return out;
}

} // namespace halab::observe
