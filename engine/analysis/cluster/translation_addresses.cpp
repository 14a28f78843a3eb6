// Resolves the addresses in the configurations to lab nodes. An address that is unreachable in the deployment stays
// unreachable in the lab.

#include "analysis/cluster/job_targets.h"
#include "analysis/cluster/server_node.h"
#include "analysis/cluster/stand_ins.h"
#include "analysis/cluster/translation.h"
#include "analysis/cluster/ways.h"
#include "base/text.h"
#include "base/words.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "host/kernel/aliases.h"

#include <algorithm>

namespace halab::deploy::translation {

namespace {

/// Returns true if `host` is a Compose service that runs on several machines, so that the name means the container on
/// the caller's machine.
bool isNameOnEachMachine(
    const Deployment& deployment, const Server& from, const std::vector<const Server*>& meant, const std::string& host)
{
    const auto isBeside = [&](const Server* one) { return one->placement.machine == from.placement.machine; };
    const auto hasItElsewhere = [&](const Server& one) {
        return !isBeside(&one) && std::ranges::find(one.names, host) != one.names.end();
    };
    return from.placement.by == Placement::By::Files && !from.placement.machine.empty() && !lint::isLoopback(host) &&
        !lint::isAddress(host) && std::ranges::all_of(meant, isBeside) &&
        std::ranges::any_of(deployment.servers, hasItElsewhere);
}

} // namespace

namespace {

/// Returns true if `host` is the name of the server or its machine, or appears in its own flags or published ports.
bool speaksOf(const Server& server, const std::string& host)
{
    const bool isMachine =
        !server.machine.empty() && (host == server.machine || host.starts_with(server.machine + "."));
    const auto hasIt = [&](const Flag& flag) {
        return flag.name != "cluster.peer" && lint::hostAndPort(flag.value.value).host == host;
    };
    return isMachine || host == server.name || std::ranges::any_of(server.flags, hasIt) ||
        std::ranges::find(server.published, host, &Published::address) != server.published.end();
}

/// Returns the service discovery mechanisms of `targets` that find nothing in a lab.
std::set<std::string> discoveriesOf(const Targets& targets)
{
    std::set<std::string> out;
    for (const Text& one : targets.discovered)
        if (!(one.value == "file_sd_configs" && targets.areListsKnown) &&
            !(one.value == "dns_sd_configs" && !targets.lookedUp.empty()))
            out.insert(one.value);
    return out;
}

} // namespace

void Translation::name(NodeSpec& node, const Server& from, const Endpoint& place, std::uint16_t inside)
{
    const bool isHome = kernel::Aliases::isLocalhost(place.host);
    const auto asking = nodesOf(from);
    const bool isItself = std::ranges::find(asking, &node) != asking.end();
    const bool isSame = place.port == inside || place.port == 0;
    if (isSame && (place.host == node.name || (isHome && isItself)))
        return;
    if (isHome && !isItself) {
        node.hasOwnLocalhost = false;
        for (NodeSpec* one : asking)
            one->hasOwnLocalhost = false;
        const auto isAway = [&](const NodeSpec* one) { return one->machine != node.machine; };
        if (m_reading.deployment.isRunning && std::ranges::any_of(asking, isAway))
            // It is reachable on localhost, so the machine inferred from its address is unreliable.
            node.machine.clear();
    }
    addName(node, nameWithPort(node, place, inside));
}

std::vector<const Server*> Translation::serversAt(const lint::Reach& reach, const std::string& host, Kind wanted) const
{
    auto servers = reach.servers;
    if (servers.empty())
        for (const Server* one : m_reading.deployment.ofKind(wanted))
            if (lint::View::mayMean(reach, *one) && (reach.port != 0 || lint::isLoopback(host)))
                servers.push_back(one);
    std::erase_if(servers, [&](const Server* one) { return !m_indexes.contains(one) || one->kind != wanted; });
    const auto isOther = [&](const Server* one) { return !speaksOf(*one, host); };
    if (reach.front == nullptr && !std::ranges::all_of(servers, isOther))
        std::erase_if(servers, isOther);
    return servers;
}

Met Translation::meet(const Server& from, const Text& address, Kind wanted, Errand errand)
{
    if (m_answered.contains(address.value))
        return Met::Found;
    const auto place = endpointOf(address.value);
    const auto reach = m_view.reach(from, address, wanted);
    const auto servers = serversAt(reach, place.host, wanted);
    if (!reach.isKnown && errand == Errand::Gossip && servers == std::vector{&from} && !speaksOf(from, place.host))
        return Met::Unknown; // A peer at another site.
    if (servers.empty())
        return reach.isNobody() && !m_reading.deployment.isRunning ? Met::Nobody : Met::Unknown;
    Met out = Met::Closed;
    Endpoint called = place;
    if (isNameOnEachMachine(m_reading.deployment, from, servers, place.host))
        called.host += kernel::Aliases::onMachine;
    bool isGuess = !reach.isKnown && !lint::isLoopback(place.host) && !speaksOf(*servers.front(), place.host);
    for (const Server* one : servers) {
        Port port = portAt(m_view, *one, reach, place.host);
        if (port == Port::Other && errand == Errand::Scrape) {
            out = std::max(out, Met::Unknown);
            continue;
        }
        if (port == Port::Other) { // A proxy may forward alerts, but not gossip.
            port = errand == Errand::Alerts ? Port::Web : one->areFlagsKnown ? Port::Closed : Port::Gossip;
            isGuess = port != Port::Closed;
        }
        if (port == Port::Closed)
            continue;
        out = Met::Found;
        for (NodeSpec* node : nodesOf(*one)) {
            name(*node, from, called, port == Port::Gossip ? gossipPort : node->webPort);
            if (errand == Errand::Alerts && port == Port::Web)
                m_told.emplace(&from, node->name);
        }
    }
    if (isGuess && out == Met::Found)
        m_notes.push_back(filled(Words::tr("It is not known which server “%1” is. Here it leads to %2."),
            {address.value, lint::spokenNames(servers)}));
    return out;
}

/// Without a balancer node, the lab's DNS would return the address of every Alertmanager.
bool Translation::addBalancer(const Server& from, const Text& address)
{
    const auto reach = m_view.reach(from, address, Kind::Alertmanager);
    if (reach.front == nullptr || reach.front->leads != Front::Leads::ToAnyOne || reach.servers.size() < 2 ||
        !m_answered.insert(address.value).second)
        return false;
    NodeSpec balancer;
    balancer.kind = NodeKind::Balancer;
    balancer.name = nodeName("balancer", m_taken);
    balancer.webPort = lab::kindOf(balancer.kind).webPort;
    for (const Server* one : reach.servers)
        for (const NodeSpec* node : nodesOf(*one))
            balancer.arguments.push_back("--target=" + node->name + ":" + std::to_string(node->webPort));
    addName(balancer, nameWithPort(balancer, endpointOf(address.value), balancer.webPort));
    m_notes.push_back(filled(Words::tr("%1 stands in for the load balancer at %2."), {balancer.name, address.value}));
    m_nodes.push_back(std::move(balancer));
    return true;
}

void Translation::connectAlerts(const Server& server)
{
    for (const auto& managers : server.prometheus->alertmanagers) {
        auto addresses = managers.targets.fixed;
        for (const std::string& listed : managers.targets.listed)
            addresses.push_back({.value = listed, .place = managers.place});
        for (const Text& address : managers.targets.lookedUp)
            if (!addBalancer(server, address))
                addresses.push_back(address);
        for (const Text& address : addresses) {
            if (!address.known || endpointOf(address.value).host.ends_with(unreachableEnding))
                continue;
            const Met met = meet(server, address, Kind::Alertmanager, Errand::Alerts);
            if (met < Met::Unknown)
                m_closed.push_back({.from = &server, .address = address, .errand = Errand::Alerts});
            else if (met == Met::Unknown && std::ranges::find(m_managers, address.value) == m_managers.end())
                m_managers.push_back(address.value);
        }
        if (const auto asked = discoveriesOf(managers.targets); !asked.empty())
            m_notes.push_back(filled(Words::tr("%1: Prometheus finds Alertmanagers by %2, which finds nobody here. To "
                                               "send alerts, list the Alertmanagers there."),
                {placeText(managers.place), joined(asked)}));
    }
}

void Translation::connectScrapes(const Server& server)
{
    std::set<std::string> discovered;
    for (const ScrapeJob& job : server.prometheus->jobs) {
        if (!discoveriesOf(job.targets).empty())
            discovered.insert(job.name.value);
        if (job.targets.listed.size() > listedTargetsMax)
            m_notes.push_back(filled(Words::tr("The job %1 has %2 targets. Only the first %3 answer here."),
                {job.name.value, std::to_string(job.targets.listed.size()), std::to_string(listedTargetsMax)}));
        for (const Text& address : targetsOfJob(server, job)) {
            const auto place = endpointOf(address.value);
            if (!address.known || place.host.empty() || place.host.ends_with(unreachableEnding))
                continue;
            const Met first = meet(server, address, Kind::Alertmanager, Errand::Scrape);
            const Met second = first == Met::Found ? first : meet(server, address, Kind::Prometheus, Errand::Scrape);
            // An unknown host may be a program defined in other files, but nothing else listens on a container's
            // localhost.
            const bool isClosed = first == Met::Closed || second == Met::Closed ||
                (std::max(first, second) == Met::Nobody && lint::isLoopback(place.host));
            auto& others = m_missing[machineAt(server, place.host)].targets[job.name.value];
            if (second != Met::Found && isClosed)
                m_closed.push_back({.from = &server, .address = address, .errand = Errand::Scrape});
            else if (second != Met::Found && std::ranges::find(others, place) == others.end())
                others.push_back(place);
        }
    }
    if (!discovered.empty())
        m_notes.push_back(
            filled(Words::tr("Service discovery finds nothing here, so these jobs miss their targets: %1."),
                {someOf(discovered)}));
    for (const std::string& store : storesOf(server))
        if (std::ranges::none_of(m_nodes, [&](const NodeSpec& node) { return node.name == store; }))
            m_notes.push_back(
                filled(Words::tr("%1 stores no samples here, so they wait in the queue of Prometheus."), {store}));
}

void Translation::assumePeers(const Server& server, NodeSpec& node)
{
    const auto given = server.flagsNamed("cluster.peer");
    const bool areKnown = server.areFlagsKnown ? std::ranges::all_of(given, &Text::known)
                                               : !given.empty() && std::ranges::all_of(given, &Text::known);
    const auto& members = m_view.groupOf(server).servers;
    if (areKnown || members.size() < 2 || lint::isGossipOff(server))
        return;
    std::vector<std::string> peers;
    for (const Server* member : members)
        for (const NodeSpec* one : nodesOf(*member))
            peers.push_back(one->name + ":" + std::to_string(gossipPort));
    setFlag(node, "cluster.peer", peers);
    m_notes.push_back(Words::tr("The peers of the Alertmanagers are not known. Here they form one cluster."));
}

void Translation::connectAlertmanager(const Server& server)
{
    // In these cases the peers are already node names.
    const bool isArranged = m_reading.deployment.isRunning || nodesOf(server).size() > 1;
    for (NodeSpec* node : nodesOf(server)) {
        std::vector<std::string> peers;
        for (const std::string& peer : flagValues(*node, "cluster.peer")) {
            const Met met = isArranged
                ? Met::Found
                : meet(server, {.value = peer, .place = server.place}, Kind::Alertmanager, Errand::Gossip);
            const auto isIt = [&](const NodeSpec& one) { return one.name == endpointOf(peer).host; };
            if (met == Met::Found || (met == Met::Unknown && std::ranges::any_of(m_nodes, isIt)))
                peers.push_back(peer);
            else if (met == Met::Unknown)
                m_notes.push_back(
                    filled(Words::tr("The peer %1 is left out, because it is not in your files."), {peer}));
            else
                m_faults.push_back(
                    filled(Words::tr("Nobody answers at the peer %1 in your deployment, so it is left out."), {peer}));
        }
        setFlag(*node, "cluster.peer", peers);
        assumePeers(server, *node);
        for (const auto& [path, text] : node->files)
            if (path == flagValues(*node, "config.file").back())
                addServices(server, lab::servicesOf(text));
    }
    blockGossip(server);
}

void Translation::blockGossip(const Server& server)
{
    for (const Server* other : m_reading.deployment.ofKind(Kind::Alertmanager)) {
        const auto blocked = other == &server ? std::nullopt : blockedGossip(m_view, m_findings, *other, server);
        if (!blocked || lint::isGossipOff(server))
            continue;
        for (NodeSpec* from : nodesOf(*other))
            for (const NodeSpec* to : nodesOf(server))
                from->blocked[to->name] = *blocked;
        const Place& place = server.gossipWays.empty() ? server.place : server.gossipWays.front().place;
        m_faults.push_back(filled(*blocked == lab::Blocked::All
                ? Words::tr("%1: Peers cannot reach the gossip port of %2, so their links to it are cut here.")
                : Words::tr("%1: The gossip port of %2 is closed for UDP, so links to it lose all UDP packets here."),
            {placeText(place), server.name}));
    }
}

/// The address could become reachable because a node can have a name that its server does not have.
void Translation::keepClosed(const Closed& closed)
{
    const lab::NodeNames names(m_nodes);
    const auto place = endpointOf(closed.address.value);
    bool isKept = true;
    for (NodeSpec* from : nodesOf(*closed.from))
        for (const std::string& name : names.at(*from, place)) {
            const auto to = std::ranges::find(m_nodes, name, &NodeSpec::name);
            if (name == place.host && place.port != to->webPort)
                continue;
            if (closed.errand == Errand::Alerts && name != from->name && !m_told.contains({closed.from, name}))
                from->blocked[name] = lab::Blocked::All;
            else
                isKept = false;
        }
    m_faults.push_back(filled(isKept ? Words::tr("%1: Nobody answers at %2 in your deployment, and nobody does here.")
                                     : Words::tr("%1: Nobody answers at %2 in your deployment, but a node does here."),
        {placeText(closed.address.place), closed.address.value}));
}

/// For example, "alertmanager-1.alertmanager" replaces the same name with each of the node's own ports.
void Translation::tidyNames()
{
    std::map<std::string, std::set<std::string>> owners;
    const auto hostOf = [](const std::string& name) { return name.substr(0, name.find(':')); };
    for (const NodeSpec& node : m_nodes)
        for (const std::string& name : node.names)
            owners[hostOf(name)].insert(node.name);
    for (const Closed& closed : m_closed) // The bare host name would open all ports.
        owners[hostOf(closed.address.value)].emplace();
    for (NodeSpec& node : m_nodes) {
        const std::string web = ":" + std::to_string(node.webPort), gossip = ":" + std::to_string(gossipPort);
        const bool isServer = node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager;
        std::vector<std::string> names;
        for (const std::string& name : node.names) {
            const std::string host = hostOf(name);
            const bool isOwn = name == host + web || (node.kind == NodeKind::Alertmanager && name == host + gossip);
            const auto isOther = [&](const std::string& one) {
                return hostOf(one) == host && one != host + web && one != host + gossip;
            };
            const bool isShort = isServer && isOwn && host != "localhost" && !host.starts_with('[') &&
                owners[host].size() == 1 && std::ranges::none_of(node.names, isOther);
            const std::string& best = isShort ? host : name;
            if (!lab::readAlias(best))
                m_notes.push_back(filled(Words::tr("“%1” is not an address, so nobody answers there."), {best}));
            else if (std::ranges::find(names, best) == names.end())
                names.push_back(best);
        }
        node.names = names;
    }
}

} // namespace halab::deploy::translation
