#include "check/outside.h"

#include "check/server_facts.h"

#include <algorithm>

namespace halab::deploy::lint {

namespace outside {

/// Returns true if another Alertmanager on the same machine publishes `port`. A peer address with that port may refer
/// to it.
bool isPublishedBeside(const View& view, const Server& server, std::uint16_t port)
{
    return std::ranges::any_of(view.deployment().servers, [&](const Server& other) {
        return &other != &server && other.machine == server.machine && other.kind == Kind::Alertmanager &&
            std::ranges::any_of(other.published, [&](const Published& one) { return one.outside == port; });
    });
}

bool isElsewhere(const View& view, const Server& server, const Text& peer)
{
    const auto [host, port] = hostAndPort(peer.value);
    const bool isWholeName = isAddress(host) || host.find('.') != std::string::npos;
    const Text* told = server.flag("cluster.advertise-address");
    const bool isItself = told != nullptr && told->value == peer.value;
    // Docker networks start with 172, so this may be a local container that other files start.
    const bool mayBeContainer = told == nullptr && host.starts_with("172.");
    if (!peer.known || !isWholeName || isItself || mayBeContainer || isLoopback(host))
        return false;
    const Reach reach = view.reach(server, peer, Kind::Alertmanager);
    return reach.leavesSiteOf(server) && !reach.isNobody() &&
        (!reach.servers.empty() || !isPublishedBeside(view, server, port));
}

} // namespace outside

FromOutside fromOutside(const View& view, const Server& server)
{
    const auto peers = server.flagsNamed("cluster.peer");
    const bool hasPeers =
        std::ranges::any_of(peers, [&](const Text* peer) { return outside::isElsewhere(view, server, *peer); });
    if (!server.isBehindPorts || !server.areFlagsKnown || isGossipOff(server) || !hasPeers)
        return FromOutside::Nobody;
    return publishedGossip(server).empty() ? FromOutside::Closed : FromOutside::Published;
}

std::vector<Published> publishedGossip(const Server& server)
{
    std::vector<Published> out;
    std::ranges::copy_if(server.published, std::back_inserter(out), [&](const Published& one) {
        return (one.port == 0 || one.port == gossipPortOf(server)) && !isLoopback(one.address);
    });
    return out;
}

std::string gossipPortOutside(const Server& server)
{
    const Text* told = server.flag("cluster.advertise-address");
    const auto port = told == nullptr ? std::uint16_t{0} : hostAndPort(told->value).port;
    return std::to_string(port != 0 ? port : gossipPortOf(server));
}

} // namespace halab::deploy::lint
