#include "lint/network/address_resolver.h"

#include "base/ascii.h"
#include "lint/sockets.h"

#include <algorithm>
#include <set>

namespace halab::lint {

namespace {

using deploy::DeployedServer, deploy::ServerKind, deploy::Tristate;

ResolvedAddress withObstacle(ResolvedAddress resolved, AddressObstacle obstacle)
{
    resolved.reach = AddressReach::Nothing;
    resolved.obstacle = obstacle;
    return resolved;
}

/// Adds the result for one more server. The address reaches a socket only if it does on all its servers.
void addServerResult(ResolvedAddress& all, const ResolvedAddress& next)
{
    const bool isWorse = next.reach > all.reach;
    if (all.servers.empty() || isWorse) {
        all.reach = next.reach;
        all.obstacle = next.obstacle;
        all.port = next.port;
    }
    all.servers.append_range(next.servers);
}

bool hasSocketAt(const DeployedServer& server, std::uint16_t port)
{
    return std::ranges::contains(listSockets(server), port, &ServerSocket::port);
}

bool isPod(const DeployedServer& server)
{
    return server.syntax != deploy::ServerSyntax::Other && server.syntax != deploy::ServerSyntax::Compose;
}

/// Returns the IP address that a hosts file gives `host`, or else `host` itself.
std::string_view addressOfName(const DeployedServer& server, std::string_view host)
{
    const auto found = server.addressByName.find(std::string(host));
    return found == server.addressByName.end() ? host : std::string_view(found->second);
}

/// Returns whether a socket of `server` that is bound to `bound` gets the connections that arrive at `arrival`.
Tristate acceptsArrival(const DeployedServer& server, const std::string& bound, std::string_view arrival)
{
    if (bound.empty())
        return Tristate::Yes;
    if (!arrival.empty() && addressOfName(server, arrival) == addressOfName(server, bound))
        return Tristate::Yes;
    if (isLoopback(arrival))
        return isSameLoopback(arrival, bound)            ? Tristate::Yes
            : isIpLiteral(bound) || bound == "localhost" ? Tristate::No
                                                         : Tristate::Unknown;
    if (isLoopback(bound))
        return Tristate::No;
    if (arrival.empty())
        return std::ranges::contains(server.names, bound) && !server.machineNames.contains(bound) ? Tristate::Yes
                                                                                                  : Tristate::Unknown;
    const std::string_view address = addressOfName(server, arrival);
    // With one known address, every name of the machine stands for it. With several, NAT may connect them.
    const auto isOtherAddress = [&](const std::string& name) {
        return isIpLiteral(name) && !isLoopback(name) && name != bound;
    };
    return isIpLiteral(address) || std::ranges::any_of(server.names, isOtherAddress) ? Tristate::Unknown
                                                                                     : Tristate::Yes;
}

/// Returns true if the machine forwards a connection to `host` through `mapping`.
bool isPublishedAt(const DeployedServer& server, const deploy::PublishedPort& mapping, const std::string& host)
{
    if (mapping.address.empty())
        return true;
    if (isLoopback(host) || isLoopback(mapping.address))
        return isSameLoopback(host, mapping.address);
    const std::string_view address = addressOfName(server, host);
    return address == mapping.address || !isIpLiteral(address);
}

/// Returns true if the name of the container `to` does not resolve for `from`.
bool areOnSeparateNetworks(const DeployedServer& from, const DeployedServer& to)
{
    const auto isShared = [&](const std::string& network) { return from.dockerNetworks.contains(network); };
    return !to.dockerNetworks.empty() && from.machine == to.machine &&
        (from.dockerNetworks.empty() ? isContainer(from) && isOnHostNetwork(from)
                                     : std::ranges::none_of(to.dockerNetworks, isShared));
}

/// Returns true if the files connect `host` with `server`, although it may not resolve to it.
bool mentionsHostName(const DeployedServer& server, const std::string& host)
{
    const bool isMachine =
        !server.machine.empty() && (host == server.machine || host.starts_with(server.machine + "."));
    const auto flagHasHost = [&](const deploy::ServerFlag& flag) {
        return flag.name != "cluster.peer" && parseHostAndPort(flag.value.value).host == host;
    };
    return isMachine || host == server.name || std::ranges::any_of(server.flags, flagHasHost) ||
        std::ranges::contains(server.publishedPorts, host, &deploy::PublishedPort::address);
}

} // namespace

AddressResolver::AddressResolver(const deploy::Deployment& deployment)
    : m_deployment(deployment)
    , m_machines(deployment)
{
    for (const DeployedServer& server : deployment.servers) {
        m_serversByName.emplace(server.name, &server);
        m_serversBySite.emplace(server.site, &server);
        for (const auto name : std::set<std::string_view>(server.names.begin(), server.names.end()))
            m_serversByHostName.emplace(SiteAndName{server.site, name}, &server);
        for (const std::string& name : server.names)
            m_spellings.try_emplace({server.site, lowerAscii(name)}, name);
        for (const deploy::ServerAlias& alias : server.aliases)
            m_aliases.emplace(alias.host, std::pair(&server, &alias));
    }
    for (const deploy::ServiceFrontend& frontend : deployment.frontends)
        for (const std::string& name : frontend.names)
            m_frontendsByHostName.emplace(SiteAndName{frontend.site, name}, &frontend);
    groupConnectedSites();
}

ResolvedAddress AddressResolver::resolve(
    const DeployedServer& from, const deploy::SourceValue& address, ServerKind wantedKind) const
{
    const auto [host, port] = parseHostAndPort(address.value);
    if (!address.known || host.empty())
        return {.port = port, .isKnown = false};
    ResolvedAddress out = resolveHost({.from = from, .host = host, .port = port, .wantedKind = wantedKind});
    if (out.servers.empty()) {
        const auto spelling = m_spellings.find({from.site, lowerAscii(host)});
        const std::string name = spelling == m_spellings.end() ? lowerAscii(host) : std::string(spelling->second);
        if (name != host)
            out = resolveHost({.from = from, .host = name, .port = port, .wantedKind = wantedKind});
    }
    if (m_deployment.isRunning && out.reach == AddressReach::Nothing) { // Running servers report what works.
        out.reach = AddressReach::Unknown;
        out.obstacle = AddressObstacle::None;
    }
    return out;
}

ResolvedAddress AddressResolver::resolveHost(const Request& request) const
{
    if (auto out = isLoopback(request.host) ? std::nullopt : resolveFrontend(request))
        return *out;
    if (auto out = resolveAlias(request))
        return *out;
    if (isLoopback(request.host))
        return resolveLoopback(request);
    const DeployedServer& from = request.from;
    Servers named, onMachine;
    const auto [first, last] = m_serversByHostName.equal_range(SiteAndName{from.site, request.host});
    for (auto it = first; it != last; ++it) {
        const DeployedServer& server = *it->second;
        const bool isOwnName =
            m_deployment.isLab || (hasOwnNetwork(server) && !server.machineNames.contains(request.host));
        (isOwnName ? named : onMachine).push_back(&server);
    }
    // Several machines may run a container of the same name.
    const auto isElsewhere = [&](const DeployedServer* server) { return server->machine != from.machine; };
    for (Servers* servers : {&named, &onMachine})
        if (!std::ranges::all_of(*servers, isElsewhere) && !isIpLiteral(request.host))
            std::erase_if(*servers, isElsewhere);
    if (!named.empty())
        return resolveOwnName(request, named);
    if (!onMachine.empty()) {
        ResolvedAddress out = resolveOnMachine(request, onMachine);
        if (!out.servers.empty())
            return out;
        // No server has the port. Another program may.
        if (onMachine.size() == 1 && onMachine.front()->kind != ServerKind::Other)
            return connect(request, *onMachine.front(), request.host, request.port);
        if (std::ranges::contains(onMachine, ServerKind::Other, &DeployedServer::kind))
            return {.servers = onMachine, .port = request.port};
        return withObstacle(out, AddressObstacle::NoServer);
    }
    if (request.port != 0) {
        ResolvedAddress out =
            resolveOnMachine(request, m_machines.findServers(addressOfName(from, request.host), from));
        const auto isOnOtherMachine = [&](const DeployedServer* server) {
            return globalMachineKey(*server) != globalMachineKey(*out.servers.front());
        };
        if (!out.servers.empty() && std::ranges::none_of(out.servers, isOnOtherMachine))
            return out;
    }
    if (mayBeExternalHost(from.site, request.host))
        return {.port = request.port, .isKnown = false};
    return withObstacle({.port = request.port}, AddressObstacle::NoServer);
}

std::optional<ResolvedAddress> AddressResolver::resolveAlias(const Request& request) const
{
    ResolvedAddress out;
    const auto [first, last] = m_aliases.equal_range(isLoopback(request.host) ? "localhost" : request.host);
    for (auto it = first; it != last; ++it) {
        const auto& [server, alias] = it->second;
        const std::string& machine = server->placement.machine;
        const bool isInScope = !alias->isMachineLocal || machine.empty() || machine == request.from.placement.machine;
        if (isInScope && (alias->port == 0 || alias->port == request.port))
            addServerResult(out, connect(request, *server, {}, alias->port == 0 ? request.port : alias->serverPort));
    }
    return out.servers.empty() ? std::nullopt : std::optional(std::move(out));
}

ResolvedAddress AddressResolver::resolveLoopback(const Request& request) const
{
    const DeployedServer& from = request.from;
    const auto unknown = [&] { return ResolvedAddress{.port = request.port, .isKnown = false}; };
    if (!hasOwnNetwork(from))
        for (const DeployedServer& server : m_deployment.servers)
            if (server.kind == request.wantedKind && dedicatedLoopbackOf(server) == request.host &&
                (request.port == 0 || hasSocketAt(server, request.port)))
                return connect(request, server, request.host, request.port);
    if (hasOwnNetwork(from) || from.machine.empty()) {
        const bool isOwnPort = request.port == 0 || hasSocketAt(from, request.port);
        if (isOwnPort && from.kind == request.wantedKind)
            return connect(request, from, request.host, request.port);
        if (!hasOwnNetwork(from) || from.mayHaveSidecars || !from.areFlagsKnown)
            return unknown();
        return withObstacle(
            {.port = request.port}, isOwnPort ? AddressObstacle::NoServer : AddressObstacle::OwnLocalhost);
    }
    Servers onMachine;
    for (const DeployedServer& server : m_deployment.servers)
        if (server.machine == from.machine && server.kind == request.wantedKind)
            onMachine.push_back(&server);
    const ResolvedAddress out = resolveOnMachine(request, onMachine);
    return out.servers.empty() ? unknown() : out;
}

std::optional<ResolvedAddress> AddressResolver::resolveFrontend(const Request& request) const
{
    const deploy::ServiceFrontend* frontend = nullptr;
    Servers backends;
    const auto [first, last] = m_frontendsByHostName.equal_range(SiteAndName{request.from.site, request.host});
    for (auto it = first; it != last; ++it) {
        Servers servers;
        for (const std::string& name : it->second->servers)
            if (const auto server = m_serversByName.find(name);
                server != m_serversByName.end() && server->second->kind == request.wantedKind)
                servers.push_back(server->second);
        if (frontend == nullptr || !servers.empty()) {
            frontend = it->second;
            backends = std::move(servers);
        }
    }
    if (frontend == nullptr)
        return std::nullopt;
    const auto mapping = frontend->ports.find(request.port);
    const std::uint16_t port = mapping == frontend->ports.end() ? request.port : mapping->second;
    ResolvedAddress out{.frontend = frontend, .port = port};
    // Without a server of this kind in the files, the Service may select pods that were not read.
    if (frontend->servers.empty() && frontend->areServersKnown && request.wantedKind != ServerKind::Other &&
        !m_deployment.serversOfKind(request.wantedKind).empty())
        return withObstacle(out, AddressObstacle::NotSelected);
    for (const DeployedServer* server : backends)
        addServerResult(out, connect(request, *server, {}, frontend->isProxy ? webPortOf(*server) : port));
    if (frontend->arePortsKnown && mapping == frontend->ports.end() && request.port != 0)
        return withObstacle(out, AddressObstacle::NoServicePort);
    return out;
}

ResolvedAddress AddressResolver::resolveOwnName(const Request& request, const Servers& named) const
{
    const auto isListening = [&](const DeployedServer* server) { return hasSocketAt(*server, request.port); };
    const bool isAnyListening = std::ranges::any_of(named, isListening);
    ResolvedAddress out;
    for (const DeployedServer* server : named) {
        if (isAnyListening && !isListening(server))
            continue;
        ResolvedAddress next = connect(request, *server, {}, request.port);
        const auto& mappings = server->publishedPorts;
        const auto published = std::ranges::find(mappings, request.port, &deploy::PublishedPort::hostPort);
        const bool isOnlyHostPort = request.port != 0 && published != mappings.end() && !isAnyListening &&
            !m_deployment.isLab && !std::ranges::contains(mappings, request.port, &deploy::PublishedPort::port);
        if (isOnlyHostPort) {
            next.port = published->port;
            if (next.reach == AddressReach::Nothing || (server->kind == ServerKind::Other && !server->mayHaveSidecars))
                next = withObstacle(next, AddressObstacle::HostPortInsideNetwork);
        }
        const Tristate isSelected = isPod(*server) ? isSelectedByItsService(request, *server) : Tristate::Yes;
        if (isSelected == Tristate::No)
            next = withObstacle(next, AddressObstacle::NotSelected);
        else if (request.from.extraHostNames.contains(request.host) ||
            (isSelected == Tristate::Unknown && next.reach != AddressReach::Nothing))
            next = {.servers = next.servers, .port = next.port};
        else if (areOnSeparateNetworks(request.from, *server))
            next = withObstacle(next, AddressObstacle::OtherNetwork);
        addServerResult(out, next);
    }
    return out;
}

ResolvedAddress AddressResolver::resolveOnMachine(const Request& request, const Servers& onMachine) const
{
    ResolvedAddress reached{.port = request.port}, missed{.port = request.port};
    for (const DeployedServer* server : onMachine) {
        std::optional<ResolvedAddress> next;
        if (!hasOwnNetwork(*server) && (request.port == 0 || hasSocketAt(*server, request.port)))
            next = connect(request, *server, request.host, request.port);
        const bool usesMappings = hasOwnNetwork(*server) || m_deployment.isLab;
        for (const deploy::PublishedPort& mapping : server->publishedPorts) {
            if (!usesMappings || mapping.hostPort != request.port || (next && next->reach != AddressReach::Nothing))
                continue;
            next = connect(request, *server, {}, mapping.port);
            if (!isPublishedAt(*server, mapping, request.host))
                next = withObstacle(*next, AddressObstacle::PortNotPublished);
        }
        if (!next && server->machineNames.contains(request.host) && hasSocketAt(*server, request.port)) {
            const bool mayPublishAnyPort =
                std::ranges::contains(server->publishedPorts, 0, &deploy::PublishedPort::port);
            next = {.servers = {server}, .port = request.port};
            if (!mayPublishAnyPort)
                next = withObstacle(*next, AddressObstacle::PortNotPublished);
        }
        if (next)
            addServerResult(next->reach == AddressReach::Nothing ? missed : reached, *next);
    }
    if (reached.servers.size() > 1 && request.port != 0 && !m_deployment.isRunning && !m_deployment.isLab)
        reached.reach = AddressReach::Unknown; // The port is taken twice, and the server that starts first gets it.
    return reached.servers.empty() ? missed : reached;
}

ResolvedAddress AddressResolver::connect(
    const Request& request, const DeployedServer& server, std::string_view arrival, std::uint16_t port) const
{
    ResolvedAddress out{.servers = {&server}, .port = port};
    if (server.kind == ServerKind::Other)
        return out;
    if (port == 0 || (m_deployment.isRunning && (port == 80 || port == 443))) {
        out.reach = AddressReach::WebSocket;
        return out;
    }
    // A lab's hosts have their own addresses, and running servers may be behind any tunnel.
    const bool ignoresBindAddress = m_deployment.isLab || m_deployment.isRunning;
    bool isCertain = server.areFlagsKnown && !server.mayHaveSidecars, hasPort = false;
    for (const ServerSocket& socket : listSockets(server)) {
        isCertain = isCertain && socket.isPortKnown;
        if (socket.port != port || !socket.isPortKnown)
            continue;
        hasPort = true;
        const Tristate isAccepted = ignoresBindAddress ? Tristate::Yes : acceptsArrival(server, socket.host, arrival);
        if (isAccepted == Tristate::Yes) {
            out.reach = socket.role == ServerSocket::Role::Web ? AddressReach::WebSocket : AddressReach::GossipSocket;
            return out;
        }
        // A machine's own name may stand for a loopback address on that machine.
        const bool mayBeLoopback = !isLoopback(arrival) && shareMachineNetwork(request.from, server) &&
            !isIpLiteral(addressOfName(server, arrival));
        isCertain = isCertain && isAccepted == Tristate::No && !mayBeLoopback;
    }
    if (isCertain && hasPort)
        return withObstacle(out, AddressObstacle::BoundElsewhere);
    return isCertain && (hasOwnNetwork(server) || m_deployment.isLab) && arrival.empty()
        ? withObstacle(out, AddressObstacle::ClosedPort)
        : out;
}

Tristate AddressResolver::isSelectedByItsService(const Request& request, const DeployedServer& pod) const
{
    const std::string_view service = std::string_view(request.host).substr(request.host.find('.') + 1);
    const auto [first, last] = m_frontendsByHostName.equal_range(SiteAndName{pod.site, service});
    Tristate out = first == last ? Tristate::Unknown : Tristate::No;
    for (auto it = first; it != last; ++it) {
        if (std::ranges::contains(it->second->servers, pod.name))
            return Tristate::Yes;
        out = it->second->areServersKnown ? out : Tristate::Unknown;
    }
    return out;
}

std::vector<const DeployedServer*> AddressResolver::guessServers(
    const ResolvedAddress& resolved, const std::string& host, ServerKind kind) const
{
    Servers out;
    for (const DeployedServer* server : m_deployment.serversOfKind(kind))
        if (resolved.mayReferTo(*server) && (resolved.port != 0 || isLoopback(host)))
            out.push_back(server);
    const auto isUnrelated = [&](const DeployedServer* server) { return !mentionsHostName(*server, host); };
    if (!std::ranges::all_of(out, isUnrelated))
        std::erase_if(out, isUnrelated);
    return out;
}

const DeployedServer* AddressResolver::findIntendedServer(const DeployedServer& from, const std::string& address) const
{
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager}) {
        const ResolvedAddress resolved = resolve(from, {.value = address, .location = {}}, kind);
        for (const DeployedServer* server : resolved.frontend == nullptr ? resolved.servers : Servers())
            if (server->kind == kind && resolved.port == webPortOf(*server))
                return server;
    }
    // The host may be the name of a server that does not resolve for `from`.
    const auto [host, port] = parseHostAndPort(address);
    for (const DeployedServer& server : m_deployment.servers) {
        const auto leadsToWebPort = [&, port = port](const deploy::PublishedPort& mapping) {
            return mapping.hostPort == port && mapping.port == webPortOf(server);
        };
        if (server.kind != ServerKind::Other && (server.name == host || std::ranges::contains(server.names, host)) &&
            port != 0 && (port == webPortOf(server) || std::ranges::any_of(server.publishedPorts, leadsToWebPort)))
            return &server;
    }
    return nullptr;
}

deploy::ServerLookup AddressResolver::makeServerLookup(const DeployedServer& from) const
{
    return [this, &from](std::string_view address) -> std::string_view {
        const DeployedServer* server = findIntendedServer(from, std::string(address));
        if (server == nullptr)
            return {};
        return server->kind == ServerKind::Prometheus ? "prometheus" : "alertmanager";
    };
}

bool AddressResolver::isBarePodName(const std::string& site, const std::string& host) const
{
    const auto found = m_serversByName.find(host);
    if (found == m_serversByName.end() || found->second->site != site)
        return false;
    const auto isItsWorkload = [&](const deploy::WorkloadResource& resource) {
        return resource.isKubernetes && resource.site == site && resource.name == found->second->resource;
    };
    const auto selectsIt = [&](const deploy::ServiceFrontend& frontend) {
        return frontend.site == site && std::ranges::contains(frontend.servers, host);
    };
    return std::ranges::any_of(m_deployment.resources, isItsWorkload) &&
        std::ranges::any_of(m_deployment.frontends, selectsIt);
}

bool AddressResolver::mayBeExternalHost(const std::string& site, const std::string& host) const
{
    const auto [cached, isNew] = m_externalHostCache.try_emplace({site, host}, false);
    if (!isNew || isBarePodName(site, host))
        return cached->second;
    // Docker also generates longer names: "stack_alertmanager", "project-alertmanager-1".
    const auto isDockerAliasOf = [&](const std::string& name) {
        return host.ends_with("_" + name) || host.contains("-" + name + "-") || host.contains("_" + name + "_");
    };
    const auto [first, last] = m_serversBySite.equal_range(site);
    cached->second = m_deployment.mayResolveExternally(site, host) || std::any_of(first, last, [&](const auto& entry) {
        const DeployedServer& candidate = *entry.second;
        return !candidate.areNamesKnown ||
            (isContainer(candidate) && std::ranges::any_of(candidate.names, isDockerAliasOf));
    });
    return cached->second;
}

std::string_view AddressResolver::siteGroupOf(const DeployedServer& server) const
{
    const auto found = m_siteGroups.find(server.site);
    return found == m_siteGroups.end() ? std::string_view(server.site) : found->second;
}

void AddressResolver::groupConnectedSites()
{
    if (m_serversBySite.empty() || m_serversBySite.begin()->first == m_serversBySite.rbegin()->first)
        return;
    const auto join = [&](const DeployedServer& a, const DeployedServer& b) {
        const std::string_view groupOfA = siteGroupOf(a), groupOfB = siteGroupOf(b);
        if (groupOfA == groupOfB)
            return;
        m_siteGroups.emplace(a.site, groupOfA);
        m_siteGroups.emplace(b.site, groupOfB);
        for (auto& [site, group] : m_siteGroups)
            if (group == groupOfB)
                group = groupOfA;
    };
    for (const DeployedServer& server : m_deployment.servers) {
        if (server.kind == ServerKind::Other || server.machine.empty())
            continue;
        const auto follow = [&](const deploy::SourceValue& address) {
            if (!isLoopback(parseHostAndPort(address.value).host))
                for (const DeployedServer* found : resolve(server, address, ServerKind::Alertmanager).servers)
                    join(server, *found);
        };
        for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer"))
            follow(*peer);
        if (!server.prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
            std::ranges::for_each(entry.targets.staticTargets, follow);
        for (const deploy::ScrapeJob& job : server.prometheus->jobs)
            std::ranges::for_each(job.targets.staticTargets, follow);
    }
}

} // namespace halab::lint
