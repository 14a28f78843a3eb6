// Resolves the addresses in the configurations to lab nodes. An address that is unreachable in the deployment stays
// unreachable in the lab.

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "convert/server_node.h"
#include "convert/translation/job_targets.h"
#include "convert/translation/reachability.h"
#include "convert/translation/translation.h"
#include "host/kernel/aliases.h"
#include "lint/rules/web_access.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::convert::translation {

namespace {

/// Returns true if `host` means a different container on each machine. This happens when several machines run a Compose
/// service of that name. `resolved` holds the servers that `from` reaches at `host`.
bool isMachineLocalName(const deploy::Deployment& deployment, const deploy::DeployedServer& from,
    const std::vector<const deploy::DeployedServer*>& resolved, const std::string& host)
{
    const auto isOnSameMachine = [&](const deploy::DeployedServer* server) {
        return server->placement.machine == from.placement.machine;
    };
    const auto hasNameElsewhere = [&](const deploy::DeployedServer& server) {
        return !isOnSameMachine(&server) && std::ranges::contains(server.names, host);
    };
    return from.placement.source == deploy::ServerPlacement::Source::Files && !from.placement.machine.empty() &&
        !lint::isLoopback(host) && !lint::isIpLiteral(host) && std::ranges::all_of(resolved, isOnSameMachine) &&
        std::ranges::any_of(deployment.servers, hasNameElsewhere);
}

/// Returns true if an address that may reach `server` has the port of its gossip listener.
bool hasGossipPort(const lint::ResolvedAddress& resolved, const deploy::DeployedServer& server)
{
    const auto socket = lint::findGossipSocket(server);
    const auto leadsToSocket = [&](const deploy::PublishedPort& published) {
        return published.hostPort == resolved.port && published.port == socket->port;
    };
    return socket && socket->port != lint::webPortOf(server) &&
        (resolved.port == socket->port ||
            (!resolved.isKnown && std::ranges::any_of(server.publishedPorts, leadsToSocket)));
}

/// Returns the service discovery mechanisms of `targets` that find nothing in a lab.
std::set<std::string> unsupportedDiscoveries(const deploy::TargetSources& targets)
{
    std::set<std::string> out;
    for (const deploy::SourceValue& discovery : targets.discoveryKeys)
        if (!(discovery.value == "file_sd_configs" && targets.isFileSdComplete) &&
            !(discovery.value == "dns_sd_configs" && !targets.dnsTargets.empty()))
            out.insert(discovery.value);
    return out;
}

} // namespace

void DeploymentTranslator::routeToNode(
    NodeSpec& node, const deploy::DeployedServer& from, const Endpoint& endpoint, std::uint16_t nodePort)
{
    const bool isLocalhost = kernel::HostAliasTable::isLocalhost(endpoint.host);
    const auto callers = nodesOf(from);
    const bool isItself = std::ranges::contains(callers, &node);
    const bool isSamePort = endpoint.port == nodePort || endpoint.port == 0;
    if (isSamePort && (endpoint.host == node.name || (isLocalhost && isItself)))
        return;
    if (isLocalhost && !isItself) {
        node.hasOwnLocalhost = false;
        for (NodeSpec* caller : callers)
            caller->hasOwnLocalhost = false;
        const auto isOnOtherMachine = [&](const NodeSpec* caller) { return caller->machine != node.machine; };
        if (m_input.deployment.isRunning && std::ranges::any_of(callers, isOnOtherMachine))
            // It is reachable on localhost, so the machine inferred from its address is unreliable.
            node.machine.clear();
    }
    lab::addNodeAlias(node, lab::formatNodeAlias(node, endpoint, nodePort));
}

void DeploymentTranslator::addAddressGuess(
    const std::string& address, const std::vector<const deploy::DeployedServer*>& servers, AddressPurpose purpose)
{
    const bool isRunning = m_input.deployment.isRunning;
    if (isRunning && lint::isLoopback(endpointOf(address).host)) // The server has reported that it answers.
        return;
    (isRunning && purpose != AddressPurpose::Alerts ? m_notes : m_guesses)
        .emplace_back(formatText(I18n::tr("It is not known which server “%1” is. Here it leads to %2."),
                          {address, lint::formatServerNames(servers)}),
            purpose == AddressPurpose::Scrape ? ClusterNote::Kind::GuessedTarget : ClusterNote::Kind::General);
}

AddressResolution DeploymentTranslator::resolveAddress(const deploy::DeployedServer& from,
    const deploy::SourceValue& address, deploy::ServerKind serverKind, AddressPurpose purpose)
{
    if (m_servedAddresses.contains(address.value))
        return AddressResolution::Found;
    const auto endpoint = endpointOf(address.value);
    const auto resolved = m_view.resolveAddress(from, address, serverKind);
    if (resolved.reach == lint::AddressReach::Nothing)
        return resolved.obstacle == lint::AddressObstacle::NoServer ? AddressResolution::NoSuchHost
                                                                    : AddressResolution::PortClosed;
    auto servers =
        resolved.isKnown ? resolved.servers : m_view.addresses().guessServers(resolved, endpoint.host, serverKind);
    std::erase_if(servers, [&](const deploy::DeployedServer* server) {
        return !m_nodeIndices.contains(server) || server->kind != serverKind;
    });
    // A peer with the server's own port is more likely at another site.
    if (servers.empty() || (!resolved.isKnown && purpose == AddressPurpose::Gossip && servers == std::vector{&from}))
        return AddressResolution::Unknown;
    if (resolved.reach == lint::AddressReach::Unknown) {
        const deploy::DeployedServer& server = *servers.front();
        const bool isOtherPort =
            resolved.isKnown && resolved.port != lint::webPortOf(server) && !hasGossipPort(resolved, server);
        // Another program may answer scrapes there, and a proxy may forward alerts, but not gossip.
        if (isOtherPort && purpose == AddressPurpose::Scrape)
            return AddressResolution::Unknown;
        if (isOtherPort && purpose == AddressPurpose::Gossip && server.areFlagsKnown)
            return AddressResolution::PortClosed;
        addAddressGuess(address.value, servers, purpose);
    }
    Endpoint aliasEndpoint = endpoint;
    if (isMachineLocalName(m_input.deployment, from, servers, endpoint.host))
        aliasEndpoint.host += kernel::HostAliasTable::machineScopeSuffix;
    for (const deploy::DeployedServer* server : servers) {
        const bool isGossip = resolved.reach == lint::AddressReach::Unknown
            ? hasGossipPort(resolved, *server) ||
                (purpose == AddressPurpose::Gossip && resolved.port != lint::webPortOf(*server))
            : resolved.reach == lint::AddressReach::GossipSocket;
        for (NodeSpec* node : nodesOf(*server)) {
            routeToNode(*node, from, aliasEndpoint, isGossip ? gossipPort : node->webPort);
            if (purpose == AddressPurpose::Alerts && !isGossip)
                m_alertLinks.emplace(&from, node->name);
        }
    }
    return AddressResolution::Found;
}

/// Adds a load balancer node for a load-balanced Alertmanager address. Without that node, the lab's DNS would return
/// the address of every Alertmanager.
bool DeploymentTranslator::addBalancer(const deploy::DeployedServer& from, const deploy::SourceValue& address)
{
    const auto reach = m_view.resolveAddress(from, address, deploy::ServerKind::Alertmanager);
    if (reach.frontend == nullptr || reach.frontend->routing != deploy::ServiceFrontend::Routing::LoadBalanced ||
        reach.servers.size() < 2 || !m_servedAddresses.insert(address.value).second)
        return false;
    NodeSpec balancer;
    balancer.kind = NodeKind::Balancer;
    balancer.name = lab::claimNodeName("balancer", m_takenNames);
    balancer.webPort = lab::kindOf(balancer.kind).webPort;
    balancer.plays = endpointOf(address.value).host;
    for (const deploy::DeployedServer* server : reach.servers)
        for (const NodeSpec* node : nodesOf(*server))
            balancer.arguments.push_back("--target=" + node->name + ":" + std::to_string(node->webPort));
    lab::addNodeAlias(balancer, lab::formatNodeAlias(balancer, endpointOf(address.value), balancer.webPort));
    m_notes.emplace_back(
        formatText(I18n::tr("%1 is a mock of the load balancer at %2."), {balancer.name, address.value}));
    m_nodes.push_back(std::move(balancer));
    return true;
}

void DeploymentTranslator::blockRefusedAlerts(
    const deploy::DeployedServer& server, const deploy::AlertmanagerTargets& entry, const deploy::SourceValue& address)
{
    if (m_input.deployment.isRunning) // Running servers have already reported what works.
        return;
    for (const deploy::DeployedServer* alertmanager :
        m_view.resolveAddress(server, address, deploy::ServerKind::Alertmanager).servers) {
        const auto access = lint::checkAlertAccess(server, entry, *alertmanager);
        if (access.isAccepted == deploy::Tristate::Unknown)
            m_guesses.emplace_back(
                I18n::tr("Prometheus is assumed to have the password or certificate for the Alertmanagers."));
        if (access.isAccepted != deploy::Tristate::No)
            continue;
        m_faultNotes.emplace_back(formatText(
            I18n::tr("%1: %2 Here their link is cut."), {formatFileAndLine(access.location), access.problem.text}));
        for (NodeSpec* from : nodesOf(server))
            for (const NodeSpec* to : nodesOf(*alertmanager))
                from->blocked[to->name] = lab::Blocked::All;
    }
}

void DeploymentTranslator::connectAlerts(const deploy::DeployedServer& server)
{
    for (const auto& entry : server.prometheus->alertmanagers) {
        auto addresses = entry.targets.staticTargets;
        for (const std::string& listed : entry.targets.fileSdTargets)
            addresses.push_back({.value = listed, .location = entry.location});
        for (const deploy::SourceValue& address : entry.targets.dnsTargets)
            if (!addBalancer(server, address))
                addresses.push_back(address);
        for (const deploy::SourceValue& address : addresses) {
            if (!address.known || endpointOf(address.value).host.ends_with(unreachableHostSuffix))
                continue;
            const AddressResolution resolution =
                resolveAddress(server, address, deploy::ServerKind::Alertmanager, AddressPurpose::Alerts);
            blockRefusedAlerts(server, entry, address);
            if (resolution < AddressResolution::Unknown)
                m_unreachable.push_back({.from = &server, .address = address, .purpose = AddressPurpose::Alerts});
            else if (resolution == AddressResolution::Unknown)
                appendUnique(m_missingAlertmanagers, address.value);
        }
        if (const auto unsupported = unsupportedDiscoveries(entry.targets); !unsupported.empty())
            m_notes.emplace_back(
                formatText(I18n::tr("%1: Prometheus finds Alertmanagers by %2, which finds nobody here. To "
                                    "send alerts, list the Alertmanagers there."),
                    {formatFileAndLine(entry.location), joined(unsupported)}));
    }
}

void DeploymentTranslator::connectScrapes(const deploy::DeployedServer& server)
{
    std::set<std::string> discovered;
    for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
        if (!unsupportedDiscoveries(job.targets).empty())
            discovered.insert(job.name.value);
        if (job.targets.fileSdTargets.size() > fileTargetsMax)
            m_notes.emplace_back(formatText(I18n::tr("The job %1 has %2 targets. Only the first %3 answer here."),
                {job.name.value, std::to_string(job.targets.fileSdTargets.size()), std::to_string(fileTargetsMax)}));
        for (const deploy::SourceValue& address : targetsOfJob(server, job)) {
            const auto endpoint = endpointOf(address.value);
            if (!address.known || endpoint.host.empty() || endpoint.host.ends_with(unreachableHostSuffix))
                continue;
            const AddressResolution asAlertmanager =
                resolveAddress(server, address, deploy::ServerKind::Alertmanager, AddressPurpose::Scrape);
            const AddressResolution resolution = asAlertmanager == AddressResolution::Found
                ? asAlertmanager
                : resolveAddress(server, address, deploy::ServerKind::Prometheus, AddressPurpose::Scrape);
            // A host that does not exist may be a program defined in other files, so it gets a mock.
            const bool isClosed =
                asAlertmanager == AddressResolution::PortClosed || resolution == AddressResolution::PortClosed;
            auto& missingTargets = m_missing[machineAt(server, endpoint.host)].targets[job.name.value];
            if (resolution != AddressResolution::Found && isClosed)
                m_unreachable.push_back({.from = &server, .address = address, .purpose = AddressPurpose::Scrape});
            else if (resolution != AddressResolution::Found && !std::ranges::contains(missingTargets, endpoint))
                missingTargets.push_back(endpoint);
        }
    }
    if (!discovered.empty())
        m_notes.emplace_back(
            formatText(I18n::tr("Service discovery finds nothing here, so these jobs miss their targets: %1."),
                {joinAbbreviated(discovered)}));
    for (const std::string& remoteHost : remoteWriteHosts(server))
        if (std::ranges::none_of(m_nodes, [&](const NodeSpec& node) { return node.name == remoteHost; }))
            m_notes.emplace_back(formatText(
                I18n::tr("%1 stores no samples here, so they wait in the queue of Prometheus."), {remoteHost}));
}

void DeploymentTranslator::assumePeers(const deploy::DeployedServer& server, NodeSpec& node)
{
    const auto configuredPeers = server.flagsNamed("cluster.peer");
    const bool areKnown = (server.areFlagsKnown || !configuredPeers.empty()) &&
        std::ranges::all_of(configuredPeers, &deploy::SourceValue::known);
    const auto& members = m_view.groupOf(server).servers;
    if (areKnown || members.size() < 2 || lint::isGossipOff(server))
        return;
    std::vector<std::string> peers;
    for (const deploy::DeployedServer* member : members)
        for (const NodeSpec* peerNode : nodesOf(*member))
            peers.push_back(peerNode->name + ":" + std::to_string(gossipPort));
    setFlag(node, "cluster.peer", peers);
    m_notes.emplace_back(I18n::tr("The peers of the Alertmanagers are not known. Here they form one cluster."));
}

void DeploymentTranslator::connectAlertmanager(const deploy::DeployedServer& server)
{
    // In these cases the peers are already node names.
    const bool hasResolvedPeers = m_input.deployment.isRunning || nodesOf(server).size() > 1;
    for (NodeSpec* node : nodesOf(server)) {
        std::vector<std::string> peers;
        for (const std::string& peer : lab::flagValuesOf(*node, "cluster.peer")) {
            const AddressResolution resolution = hasResolvedPeers
                ? AddressResolution::Found
                : resolveAddress(server, {.value = peer, .location = server.location}, deploy::ServerKind::Alertmanager,
                      AddressPurpose::Gossip);
            const auto isPeerNode = [&](const NodeSpec& peerNode) { return peerNode.name == endpointOf(peer).host; };
            if (resolution == AddressResolution::Found ||
                (resolution == AddressResolution::Unknown && std::ranges::any_of(m_nodes, isPeerNode)))
                peers.push_back(peer);
            else if (resolution == AddressResolution::Unknown)
                m_notes.emplace_back(
                    formatText(I18n::tr("The peer %1 is left out, because it is not in your files."), {peer}));
            else
                m_faultNotes.emplace_back(formatText(
                    I18n::tr("Nobody answers at the peer %1 in your deployment, so it is left out."), {peer}));
        }
        setFlag(*node, "cluster.peer", peers);
        assumePeers(server, *node);
        for (const auto& [path, text] : node->files)
            if (path == lab::flagValuesOf(*node, "config.file").back())
                addServices(server, lab::notificationEndpointsOf(text));
    }
    blockGossip(server);
}

void DeploymentTranslator::blockGossip(const deploy::DeployedServer& server)
{
    for (const deploy::DeployedServer* other : m_input.deployment.serversOfKind(deploy::ServerKind::Alertmanager)) {
        const auto blocked = other == &server ? std::nullopt : blockedGossip(m_view, m_findings, *other, server);
        if (!blocked || lint::isGossipOff(server))
            continue;
        for (NodeSpec* from : nodesOf(*other))
            for (const NodeSpec* to : nodesOf(server))
                from->blocked[to->name] = *blocked;
        const SourceLocation& location =
            server.gossipIngressPorts.empty() ? server.location : server.gossipIngressPorts.front().location;
        m_faultNotes.emplace_back(formatText(*blocked == lab::Blocked::All
                ? I18n::tr("%1: Peers cannot reach the gossip port of %2, so their links to it are cut here.")
                : I18n::tr("%1: The gossip port of %2 is closed for UDP, so links to it lose all UDP packets here."),
            {formatFileAndLine(location), server.name}));
    }
}

/// Tries to make an address that is unreachable in the user's deployment unreachable in the lab too. The address might
/// otherwise work, because a lab node can have a host name that the original server lacks. Only links that carry alerts
/// can be blocked. Adds a note that tells the user whether the address stays unreachable.
void DeploymentTranslator::keepUnreachable(const UnreachableAddress& unreachable)
{
    const lab::NodeNameResolver names(m_nodes);
    const auto endpoint = endpointOf(unreachable.address.value);
    bool staysUnreachable = true;
    for (NodeSpec* from : nodesOf(*unreachable.from))
        for (const std::string& name : names.resolve(*from, endpoint)) {
            const auto to = std::ranges::find(m_nodes, name, &NodeSpec::name);
            if (name == endpoint.host && endpoint.port != to->webPort)
                continue;
            if (unreachable.purpose == AddressPurpose::Alerts && name != from->name &&
                !m_alertLinks.contains({unreachable.from, name}))
                from->blocked[name] = lab::Blocked::All;
            else
                staysUnreachable = false;
        }
    m_faultNotes.emplace_back(
        formatText(staysUnreachable ? I18n::tr("%1: Nobody answers at %2 in your deployment, and nobody does here.")
                                    : I18n::tr("%1: Nobody answers at %2 in your deployment, but a node does here."),
            {formatFileAndLine(unreachable.address.location), unreachable.address.value}));
}

/// Shortens aliases that only repeat a node's own ports. For example, "am.example:9093" and "am.example:9094" become
/// the single alias "am.example".
void DeploymentTranslator::simplifyAliases()
{
    std::map<std::string, std::set<std::string>> owners;
    const auto hostOf = [](const std::string& name) { return name.substr(0, name.find(':')); };
    for (const NodeSpec& node : m_nodes)
        for (const std::string& name : node.names)
            owners[hostOf(name)].insert(node.name);
    for (const UnreachableAddress& unreachable : m_unreachable) // The bare host name would open all ports.
        owners[hostOf(unreachable.address.value)].emplace();
    for (NodeSpec& node : m_nodes) {
        const std::string web = ":" + std::to_string(node.webPort), gossip = ":" + std::to_string(gossipPort);
        const bool isServer = node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager;
        std::vector<std::string> names;
        for (const std::string& name : node.names) {
            const std::string host = hostOf(name);
            const bool hasNativePort =
                name == host + web || (node.kind == NodeKind::Alertmanager && name == host + gossip);
            const auto hasOtherPort = [&](const std::string& alias) {
                return hostOf(alias) == host && alias != host + web && alias != host + gossip;
            };
            const bool canShorten = isServer && hasNativePort && host != "localhost" && !host.starts_with('[') &&
                owners[host].size() == 1 && std::ranges::none_of(node.names, hasOtherPort);
            const std::string& simplified = canShorten ? host : name;
            if (!lab::parseHostAlias(simplified))
                m_notes.emplace_back(
                    formatText(I18n::tr("“%1” is not an address, so nobody answers there."), {simplified}));
            else
                appendUnique(names, simplified);
        }
        node.names = names;
    }
}

} // namespace halab::convert::translation
