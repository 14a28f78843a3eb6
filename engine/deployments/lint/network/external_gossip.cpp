#include "lint/network/external_gossip.h"

#include "lint/server_facts.h"

#include <algorithm>

namespace halab::lint {

namespace {

/// Returns true if another Alertmanager on the same machine publishes `port`. A peer address with that port may then
/// mean this local neighbour.
bool isPublishedByNeighbour(const DeploymentView& view, const deploy::DeployedServer& server, std::uint16_t port)
{
    return std::ranges::any_of(view.deployment().servers, [&](const deploy::DeployedServer& other) {
        return &other != &server && other.machine == server.machine && other.kind == deploy::ServerKind::Alertmanager &&
            std::ranges::any_of(
                other.publishedPorts, [&](const deploy::PublishedPort& mapping) { return mapping.hostPort == port; });
    });
}

bool isPeerOnOtherMachine(
    const DeploymentView& view, const deploy::DeployedServer& server, const deploy::SourceValue& peer)
{
    const auto [host, port] = parseHostAndPort(peer.value);
    const bool isQualifiedName = isIpLiteral(host) || host.contains('.');
    const deploy::SourceValue* advertised = server.flag("cluster.advertise-address");
    const bool isItself = advertised != nullptr && advertised->value == peer.value;
    // Docker's network addresses start with 172, so the peer may be a local container defined in other files.
    const bool mayBeContainer = advertised == nullptr && host.starts_with("172.");
    if (!peer.known || isItself || mayBeContainer || isLoopback(host))
        return false;
    const ResolvedAddress reach = view.resolveAddress(server, peer, deploy::ServerKind::Alertmanager);
    if (!isQualifiedName && reach.servers.empty()) // may be a container on a shared network
        return false;
    return reach.isOutsideSiteOf(server) && !reach.resolvesToNothing() &&
        (!reach.servers.empty() || !isPublishedByNeighbour(view, server, port));
}

} // namespace

ExternalGossipAccess externalGossipAccessOf(const DeploymentView& view, const deploy::DeployedServer& server)
{
    const auto peers = server.flagsNamed("cluster.peer");
    const bool hasPeers = std::ranges::any_of(
        peers, [&](const deploy::SourceValue* peer) { return isPeerOnOtherMachine(view, server, *peer); });
    if (!server.needsPublishedPorts || !server.areFlagsKnown || isGossipOff(server) || !hasPeers)
        return ExternalGossipAccess::NotNeeded;
    return publishedGossipPorts(server).empty() ? ExternalGossipAccess::Closed : ExternalGossipAccess::Published;
}

std::vector<deploy::PublishedPort> publishedGossipPorts(const deploy::DeployedServer& server)
{
    std::vector<deploy::PublishedPort> out;
    std::ranges::copy_if(server.publishedPorts, std::back_inserter(out), [&](const deploy::PublishedPort& mapping) {
        return (mapping.port == 0 || mapping.port == gossipPortOf(server)) && !isLoopback(mapping.address);
    });
    return out;
}

std::string advertisedGossipPort(const deploy::DeployedServer& server)
{
    const deploy::SourceValue* advertised = server.flag("cluster.advertise-address");
    const auto port = advertised == nullptr ? std::uint16_t{0} : parseHostAndPort(advertised->value).port;
    return std::to_string(port != 0 ? port : gossipPortOf(server));
}

} // namespace halab::lint
