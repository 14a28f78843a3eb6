#include "observe/discovery.h"

#include "host/address.h"
#include "observe/identity.h"

#include <algorithm>
#include <set>

namespace halab::observe {

namespace {

using deploy::ServerKind;

/// Collects discovered servers, skipping addresses that are already observed or collected.
class DiscoveredServerList {
public:
    explicit DiscoveredServerList(const ClusterObservation& observation)
        : m_observation(observation)
    {
    }

    void add(DiscoveredServer discovered)
    {
        const auto hasSameAddress = [&](const auto& other) { return other.address == discovered.address; };
        if (std::ranges::none_of(m_observation.servers, hasSameAddress) &&
            std::ranges::none_of(m_servers, hasSameAddress))
            m_servers.push_back(std::move(discovered));
    }
    std::vector<DiscoveredServer> take() { return std::move(m_servers); }

private:
    const ClusterObservation& m_observation;
    std::vector<DiscoveredServer> m_servers;
};

std::string gossipNameOf(const ObservedServer& server)
{
    return server.kind == ServerKind::Alertmanager ? server.responseJson("/api/v2/status")["cluster"]["name"].text()
                                                   : std::string();
}

/// Returns the names that the queried Alertmanagers have in their gossip cluster.
std::set<std::string> queriedGossipNames(const ClusterObservation& observation)
{
    std::set<std::string> out;
    for (const ObservedServer& server : observation.servers)
        if (server.kind == ServerKind::Alertmanager)
            out.insert(gossipNameOf(server));
    return out;
}

/// Returns true if all Alertmanagers appear to have been queried. `knownNames` holds the gossip names of the queried
/// Alertmanagers. `activeCount` is the number of Alertmanagers that a Prometheus sends to. The result is true if both
/// hold:
/// - Every peer that a server lists is in `knownNames`.
/// - `activeCount` is at most the number of known names plus the number of unavailable servers.
bool wereAllAlertmanagersQueried(
    const ClusterObservation& observation, const std::set<std::string>& knownNames, std::size_t activeCount)
{
    const auto areAllPeersKnown = [&](const ObservedServer& server) {
        const auto peers = server.responseJson("/api/v2/status")["cluster"]["peers"];
        for (std::size_t i = 0; i < peers.size(); ++i)
            if (!knownNames.contains(peers.at(i)["name"].text()))
                return false;
        return true;
    };
    const auto unavailableCount =
        std::ranges::count_if(observation.servers, [](const auto& server) { return !server.isAvailable(); });
    return knownNames.size() + static_cast<std::size_t>(unavailableCount) >= activeCount &&
        std::ranges::all_of(observation.servers, areAllPeersKnown);
}

void addUnknownPeers(const ObservedServer& server, const std::set<std::string>& knownNames, DiscoveredServerList& found)
{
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
        found.add(std::move(discovered));
    }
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
    DiscoveredServerList found(observation);
    const auto knownNames = queriedGossipNames(observation);
    const bool arePeersAccountedFor =
        unqueriedPeerAddresses(observation).size() <= unavailableAlertmanagers(observation).size();
    for (const ObservedServer& server : observation.servers) {
        const auto active = server.responseJson("/api/v1/alertmanagers")["activeAlertmanagers"];
        for (std::size_t i = 0;
             i < active.size() && !wereAllAlertmanagersQueried(observation, knownNames, active.size()); ++i)
            if (auto address = alertmanagerBaseAddress(active.at(i)["url"].text()))
                found.add(
                    {.address = std::move(*address), .kind = ServerKind::Alertmanager, .discoveredBy = server.name});
        if (server.kind == ServerKind::Alertmanager && !arePeersAccountedFor)
            addUnknownPeers(server, knownNames, found);
    }
    return found.take();
}

} // namespace halab::observe
