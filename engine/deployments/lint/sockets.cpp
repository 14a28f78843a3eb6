#include "lint/sockets.h"

#include "lint/server_facts.h"

namespace halab::lint {

namespace {

ServerSocket makeSocket(ServerSocket::Role role, const deploy::DeployedServer& server, const deploy::SourceValue* flag,
    std::uint16_t defaultPort)
{
    if (flag == nullptr)
        return {.role = role, .host = {}, .port = defaultPort, .location = server.location};
    const auto [host, port] = parseHostAndPort(flag->value);
    const bool isWildcard = host == "0.0.0.0" || host == "::";
    return {.role = role,
        .host = isWildcard || (!flag->known && !isLoopback(host)) ? std::string() : host,
        .port = port != 0 ? port : defaultPort,
        .isPortKnown = flag->known || port != 0,
        .location = flag->location};
}

} // namespace

std::vector<ServerSocket> listSockets(const deploy::DeployedServer& server)
{
    std::vector<ServerSocket> out;
    if (server.kind == deploy::ServerKind::Other)
        return out;
    for (const deploy::SourceValue* flag : server.flagsNamed("web.listen-address"))
        out.push_back(makeSocket(ServerSocket::Role::Web, server, flag, webPortOf(server)));
    if (out.empty())
        out.push_back(makeSocket(ServerSocket::Role::Web, server, nullptr, webPortOf(server)));
    if (auto gossip = findGossipSocket(server))
        out.push_back(std::move(*gossip));
    return out;
}

std::optional<ServerSocket> findGossipSocket(const deploy::DeployedServer& server)
{
    if (server.kind != deploy::ServerKind::Alertmanager || isGossipOff(server))
        return std::nullopt;
    return makeSocket(ServerSocket::Role::Gossip, server, server.flag("cluster.listen-address"), gossipPortOf(server));
}

bool hasOwnNetwork(const deploy::DeployedServer& server) { return isContainer(server) && !isOnHostNetwork(server); }

bool shareMachineNetwork(const deploy::DeployedServer& first, const deploy::DeployedServer& second)
{
    return !first.machine.empty() && first.machine == second.machine && !hasOwnNetwork(first) && !hasOwnNetwork(second);
}

bool isSameLoopback(std::string_view host, std::string_view boundHost)
{
    const auto isDefault = [](std::string_view name) { return name == "127.0.0.1" || name == "::1"; };
    return host == boundHost || (host == "localhost" && isDefault(boundHost)) ||
        (boundHost == "localhost" && isDefault(host));
}

} // namespace halab::lint
