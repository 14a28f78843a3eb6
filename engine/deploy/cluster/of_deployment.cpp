// A cluster from what a source was read into: its servers run with their own files, whom these name is found, and who
// is missing is played. An address that leads nowhere there leads nowhere here.

#include "base/durations.h"
#include "base/text.h"
#include "base/visible.h"
#include "base/words.h"
#include "deploy/cluster/cluster_nodes.h"
#include "deploy/cluster/invented.h"
#include "deploy/cluster/job_targets.h"
#include "deploy/cluster/machines.h"
#include "deploy/cluster/operated_nodes.h"
#include "deploy/cluster/server_node.h"
#include "deploy/cluster/stand_ins.h"
#include "deploy/cluster/ways.h"
#include "deploy/rules/linter.h"
#include "deploy/rules/server_facts.h"
#include "deploy/targets/plan.h"
#include "host/kernel/aliases.h"
#include "lab/cluster/lab_text.h"
#include "lab/cluster/workshop.h"
#include "lab/nodes/kinds.h"
#include "lab/nodes/names.h"
#include "lab/nodes/release.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace of_deployment_detail {

using lab::NodeKind, lab::NodeSpec;

constexpr std::uint16_t gossipPort = 9094;
constexpr std::size_t instancesMax = 9; ///< of one configuration

/// Nobody wrote down how it is started, or how others call it.
bool isPlain(const Server& server) { return !server.areNamesKnown && !server.areFlagsKnown; }

Endpoint endpointOf(const std::string& address)
{
    const auto parts = lint::hostAndPort(address);
    return {.host = parts.host, .port = parts.port};
}

/// Whether a server's own flags or ports have that name or address, or its machine is called so.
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

/// What a server wants at an address.
enum class Errand { Gossip, Alerts, Scrape };

/// The worst first.
enum class Met {
    Closed, ///< a server has the name, and not the port
    Nobody, ///< has the name
    Unknown, ///< it may be somebody who was not read
    Found,
};

Reading readingOf(Deployment deployment)
{
    Reading out;
    out.deployment = std::move(deployment);
    return out;
}

class Translation {
public:
    Translation(Deployment deployment, std::vector<lint::Finding> findings)
        : m_reading(readingOf(std::move(deployment)))
        , m_view(m_reading)
        , m_findings(std::move(findings))
    {
    }

    /// Its notes are the faults, then `known`, then its own differences.
    Result<ClusterNodes> run(const std::vector<std::string>& known);

private:
    /// An address of a Prometheus at which nobody answers.
    struct Closed {
        const Server* from;
        Text address;
        Errand errand;
    };

    Status addServers();
    std::vector<std::string> addressesOf(const Server& plain) const;
    void addInstances(const Server& server, const NodeSpec& node);
    void connectAlerts(const Server& server);
    void connectScrapes(const Server& server);
    void connectAlertmanager(const Server& server);
    void assumePeers(const Server& server, NodeSpec& node);
    void blockGossip(const Server& server);
    bool addBalancer(const Server& from, const Text& address);
    std::vector<const Server*> serversAt(const lint::Reach& reach, const std::string& host, Kind wanted) const;
    Met meet(const Server& from, const Text& address, Kind wanted, Errand errand);
    void name(NodeSpec& node, const Server& from, const Endpoint& place, std::uint16_t inside);
    void addServices(const Server& from, std::vector<lab::ServicePlace> services);
    void addStandIns();
    void giveWorkshopFiles(NodeSpec& prometheus) const;
    void addMissing();
    void addPublished();
    void tidyNames();
    void keepClosed(const Closed& closed);

    /// Where one server stands for several nodes, its localhost is that of each.
    std::string machineAt(const Server& from, const std::string& host)
    {
        const bool isOfSeveral = lint::isLoopback(host) && nodesOf(from).size() > 1;
        return isOfSeveral ? std::string() : m_machines.at(from, host);
    }

    std::vector<NodeSpec*> nodesOf(const Server& server)
    {
        std::vector<NodeSpec*> out;
        for (const std::size_t index : m_indexes[&server])
            out.push_back(&m_nodes[index]);
        return out;
    }

    Reading m_reading;
    lint::View m_view;
    std::vector<lint::Finding> m_findings;
    std::vector<NodeSpec> m_nodes;
    std::map<const Server*, std::vector<std::size_t>> m_indexes; ///< several for one that nobody has counted
    std::set<std::string> m_taken, m_answered; ///< names of nodes; addresses of plain configurations
    Machines m_machines{m_reading.deployment, m_taken};
    /// What nobody has on one machine.
    struct Missing {
        std::vector<lab::ServicePlace> services;
        std::map<std::string, std::vector<Endpoint>> targets; ///< by their jobs
    };
    std::map<std::string, Missing> m_missing; ///< by machine; empty = none that is known
    std::vector<std::string> m_managers; ///< Alertmanagers that nobody has
    std::vector<Closed> m_closed;
    std::set<std::pair<const Server*, std::string>> m_told; ///< a Prometheus, and a node that its alerts reach
    std::vector<std::string> m_faults, m_notes;
};

/// By which the configurations at hand call a server of which there is only a configuration.
std::vector<std::string> Translation::addressesOf(const Server& plain) const
{
    const auto alike = std::ranges::count_if(
        m_reading.deployment.servers, [&](const Server& one) { return isPlain(one) && one.kind == plain.kind; });
    std::vector<std::string> out;
    const auto look = [&](const Text& address) {
        const auto place = endpointOf(address.value);
        const bool isIts = alike == 1 || place.host == plain.name || place.host.starts_with(plain.name + ".");
        const bool isProgram =
            plain.kind == Kind::Alertmanager || (place.port == 9090 && place.host.find("prom") != std::string::npos);
        if (address.known && isIts && isProgram && !lint::isLoopback(place.host) &&
            std::ranges::find(out, address.value) == out.end() && out.size() < instancesMax)
            out.push_back(address.value);
    };
    for (const Server* server : m_reading.deployment.ofKind(Kind::Prometheus)) {
        if (!server->prometheus)
            continue;
        for (const auto& managers : server->prometheus->alertmanagers)
            if (plain.kind == Kind::Alertmanager)
                std::ranges::for_each(managers.targets.fixed, look);
        for (const auto& job : server->prometheus->jobs)
            if (plain.kind == Kind::Prometheus)
                std::ranges::for_each(job.targets.fixed, look);
    }
    return out;
}

void Translation::addInstances(const Server& server, const NodeSpec& node)
{
    const bool isAlertmanager = server.kind == Kind::Alertmanager;
    const auto addresses = isPlain(server) ? addressesOf(server) : std::vector<std::string>{};
    const bool isTold = std::ranges::any_of(m_reading.deployment.servers,
        [](const Server& one) { return one.prometheus && !one.prometheus->alertmanagers.empty(); });
    const auto* resource = m_view.resourceOf(server);
    const auto shown = std::ranges::count_if(
        m_reading.deployment.servers, [&](const Server& one) { return m_view.resourceOf(one) == resource; });
    const bool isUncounted = resource != nullptr && !resource->replicas && shown == 1;
    const bool isPair =
        isAlertmanager && isUncounted && (isPlain(server) ? !isTold : !flagValues(node, "cluster.peer").empty());
    const std::size_t count = isPair ? 2 : std::max<std::size_t>(addresses.size(), 1);
    std::vector<std::string> peers;
    for (std::size_t i = 0; i < count; ++i) {
        NodeSpec one = node;
        m_machines.place(server, one);
        if (count > 1) // the files show one of them
            one.machine.clear();
        one.hasOwnLocalhost = one.hasOwnLocalhost && count == 1;
        const auto place = i < addresses.size() ? endpointOf(addresses[i]) : Endpoint{};
        const bool hasName = !place.host.empty() && !lint::isAddress(place.host);
        if (count > 1 || hasName) {
            const std::string usual = (isAlertmanager ? "alertmanager-" : "prometheus-") + std::to_string(i + 1);
            if (i == 0)
                m_taken.erase(node.name);
            one.name = nodeName(hasName ? place.host.substr(0, place.host.find('.')) : usual, m_taken);
        }
        if (i < addresses.size()) {
            m_answered.insert(addresses[i]);
            if (place.host != one.name || place.port != one.webPort)
                addName(one, nameWithPort(one, place, one.webPort));
        }
        peers.push_back(one.name + ":" + std::to_string(gossipPort));
        m_indexes[&server].push_back(m_nodes.size());
        m_nodes.push_back(std::move(one));
    }
    if (count < 2)
        return;
    for (NodeSpec* one : nodesOf(server))
        if (isAlertmanager)
            setFlag(*one, "cluster.peer", peers);
    m_notes.push_back(
        filled(isPair ? Words::tr("%1 Alertmanagers use %2, because your files do not say how many you have.")
                      : Words::tr("%1 servers use %2, because your files name that many."),
            {std::to_string(count), server.place.file}));
    if (isAlertmanager)
        m_notes.push_back(Words::tr("The peers of the Alertmanagers are not known. Here they form one cluster."));
}

Status Translation::addServers()
{
    for (const Kind kind : {Kind::Alertmanager, Kind::Prometheus})
        for (const Server* server : m_reading.deployment.ofKind(kind)) {
            auto node = nodeOf(*server, m_taken, m_notes);
            HALAB_TRY(node);
            std::vector<lab::ServicePlace> secrets;
            if (node->kind != lab::NodeKind::Prometheus || !lab::prometheusReleaseOf(*node).passesOverOldKeys)
                secrets = addSecrets(*node);
            addInstances(*server, *node);
            addServices(*server, std::move(secrets));
        }
    return {};
}

void Translation::addServices(const Server& from, std::vector<lab::ServicePlace> services)
{
    for (lab::ServicePlace& service : services) {
        auto& here = m_missing[machineAt(from, service.place.host)].services;
        here.push_back(std::move(service));
    }
}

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
            node.machine.clear(); // it does answer there, so its address said nothing
    }
    addName(node, nameWithPort(node, place, inside));
}

/// Those that are meant, or may be.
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

/// Where somebody of the deployment answers at that address, the node does.
Met Translation::meet(const Server& from, const Text& address, Kind wanted, Errand errand)
{
    if (m_answered.contains(address.value))
        return Met::Found;
    const auto place = endpointOf(address.value);
    const auto reach = m_view.reach(from, address, wanted);
    const auto servers = serversAt(reach, place.host, wanted);
    if (!reach.isKnown && errand == Errand::Gossip && servers == std::vector{&from} && !speaksOf(from, place.host))
        return Met::Unknown; // a peer at another site
    if (servers.empty())
        return reach.isNobody() && !m_reading.deployment.isRunning ? Met::Nobody : Met::Unknown;
    Met out = Met::Closed;
    bool isGuess = !reach.isKnown && !lint::isLoopback(place.host) && !speaksOf(*servers.front(), place.host);
    for (const Server* one : servers) {
        Port port = portAt(m_view, *one, reach, place.host);
        if (port == Port::Other && errand == Errand::Scrape) {
            out = std::max(out, Met::Unknown);
            continue;
        }
        if (port == Port::Other) { // a proxy may pass on alerts, and no gossip
            port = errand == Errand::Alerts ? Port::Web : one->areFlagsKnown ? Port::Closed : Port::Gossip;
            isGuess = port != Port::Closed;
        }
        if (port == Port::Closed)
            continue;
        out = Met::Found;
        for (NodeSpec* node : nodesOf(*one)) {
            name(*node, from, place, port == Port::Gossip ? gossipPort : node->webPort);
            if (errand == Errand::Alerts && port == Port::Web)
                m_told.emplace(&from, node->name);
        }
    }
    if (isGuess && out == Met::Found)
        m_notes.push_back(filled(Words::tr("It is not known which server “%1” is. Here it leads to %2."),
            {address.value, lint::spokenNames(servers)}));
    return out;
}

/// A name with one address for several Alertmanagers, which is looked up: the lab would tell the address of each.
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

/// Nobody in a lab answers these.
std::set<std::string> discoveriesOf(const Targets& targets)
{
    std::set<std::string> out;
    for (const Text& one : targets.discovered)
        if (!(one.value == "file_sd_configs" && targets.areListsKnown) &&
            !(one.value == "dns_sd_configs" && !targets.lookedUp.empty()))
            out.insert(one.value);
    return out;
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
            // A name that nobody has may be that of a program in other files. Nobody else lives in a container.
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

/// Nobody has read that it has no peers.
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
    // Then its peers are names of nodes already.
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

/// What the others cannot send to it.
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

/// A node may have a name that its server has not.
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

/// They name the nodes that are there.
void Translation::giveWorkshopFiles(NodeSpec& prometheus) const
{
    auto nodes = m_nodes;
    const auto first = std::ranges::find(nodes, NodeKind::Prometheus, &NodeSpec::kind);
    const std::string usual(lab::kindOf(NodeKind::Prometheus).firstName), own = first->name;
    if (std::ranges::find(nodes, usual, &NodeSpec::name) == nodes.end()) // else the workshop adds one of that name
        first->name = usual;
    prometheus.files = lab::workshopNode(NodeKind::Prometheus, nodes).files;
    for (auto& [path, text] : prometheus.files)
        replaceAll(text, "- " + first->name + ":", "- " + own + ":");
    prometheus.originalFiles = prometheus.files;
}

/// Those at the address of a machine fail with it.
void Translation::addStandIns()
{
    for (auto& [machine, missing] : m_missing) {
        std::erase_if(missing.targets, [](const auto& job) { return job.second.empty(); });
        auto nodes = receiversFor(missing.services, m_taken, m_notes);
        std::ranges::move(targetsFor(missing.targets, m_taken, m_notes), std::back_inserter(nodes));
        for (NodeSpec& node : nodes) {
            node.machine = machine;
            m_nodes.push_back(std::move(node));
        }
    }
}

/// Who is named and not among the files, and what is needed for something to happen.
void Translation::addMissing()
{
    addStandIns();
    const auto add = [&](NodeKind kind) -> NodeSpec& {
        auto node = lab::workshopNode(kind, m_nodes);
        node.name = nodeName(node.name, m_taken);
        return m_nodes.emplace_back(std::move(node));
    };
    const auto has = [&](NodeKind kind) { return std::ranges::find(m_nodes, kind, &NodeSpec::kind) != m_nodes.end(); };
    if (!m_managers.empty() && !has(NodeKind::Receiver))
        add(NodeKind::Receiver);
    std::vector<std::string> peers;
    for (const std::string& address : m_managers) {
        NodeSpec& node = add(NodeKind::Alertmanager);
        addName(node, nameWithPort(node, endpointOf(address), node.webPort));
        peers.push_back(node.name + ":" + std::to_string(gossipPort));
        m_notes.push_back(filled(Words::tr("The Alertmanager at “%1” was not read. %2 takes its place here, with the "
                                           "workshop's configuration."),
            {address, node.name}));
    }
    for (NodeSpec& node : m_nodes)
        if (peers.size() > 1 && std::ranges::find(peers, node.name + ":" + std::to_string(gossipPort)) != peers.end())
            setFlag(node, "cluster.peer", peers);
    for (const Server* server : m_reading.deployment.ofKind(Kind::Prometheus))
        if (mainFile(*server) == nullptr)
            giveWorkshopFiles(*nodesOf(*server).front());
    if (has(NodeKind::Prometheus))
        return;
    const std::string app = add(NodeKind::Target).name;
    m_notes.push_back(filled(
        Words::tr("No Prometheus was read, so %1 runs with the workshop's rules. Stop %2 to make an alert fire."),
        {add(NodeKind::Prometheus).name, app}));
}

/// So that the pages of the programs are where they usually are.
void Translation::addPublished()
{
    std::set<std::uint16_t> taken;
    for (NodeSpec& node : m_nodes) {
        if (node.kind != NodeKind::Prometheus && node.kind != NodeKind::Alertmanager)
            continue;
        auto port = node.webPort;
        while (!taken.insert(port).second)
            ++port;
        node.publish = {{node.webPort, port}};
    }
}

/// "alertmanager-1.alertmanager" for the same name with each of the node's own ports.
void Translation::tidyNames()
{
    std::map<std::string, std::set<std::string>> owners;
    const auto hostOf = [](const std::string& name) { return name.substr(0, name.find(':')); };
    for (const NodeSpec& node : m_nodes)
        for (const std::string& name : node.names)
            owners[hostOf(name)].insert(node.name);
    for (const Closed& closed : m_closed) // the short name would have all ports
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

/// Two scrapes and two evaluations, where these are not too rare to wait for.
Duration settlingOf(const Deployment& deployment)
{
    constexpr Duration start = std::chrono::seconds{15}, intervalMax = std::chrono::minutes{2};
    Duration longest{};
    for (const Server& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        longest = std::max({longest, server.prometheus->scrapeInterval, server.prometheus->evaluationInterval});
        for (const ScrapeJob& job : server.prometheus->jobs)
            longest = std::max(longest, job.interval.value_or(longest));
    }
    return start + 2 * std::min(longest, intervalMax);
}

Result<ClusterNodes> Translation::run(const std::vector<std::string>& known)
{
    HALAB_TRY(addServers());
    if (m_nodes.empty())
        return fail(ErrorKind::NotFound, "it contains neither a Prometheus nor an Alertmanager");
    ClusterNodes out;
    for (const Server& server : m_reading.deployment.servers) {
        if (server.prometheus) {
            connectAlerts(server);
            connectScrapes(server);
        } else if (server.kind == Kind::Alertmanager) {
            connectAlertmanager(server);
        }
        if (server.kind != Kind::Other)
            out.nodeNames[server.name] = nodesOf(server).front()->name;
    }
    addMissing();
    addMissedSeries(m_reading.deployment, m_nodes, m_notes);
    addPublished();
    tidyNames();
    for (const Closed& closed : m_closed) {
        keepClosed(closed);
        if (closed.errand == Errand::Scrape)
            out.closedTargets.insert(closed.address.value);
    }
    static constexpr std::array order{
        NodeKind::Alertmanager, NodeKind::Prometheus, NodeKind::Receiver, NodeKind::Target};
    std::ranges::stable_sort(m_nodes, {}, [](const NodeSpec& node) { return std::ranges::find(order, node.kind); });
    out.site = m_machines.siteOf(m_nodes);
    m_machines.tell(m_nodes, m_faults);
    out.nodes = std::move(m_nodes);
    out.settling = settlingOf(m_reading.deployment);
    out.notes = std::move(m_faults);
    out.notes.insert(out.notes.end(), known.begin(), known.end());
    out.notes.insert(out.notes.end(), m_notes.begin(), m_notes.end());
    return out;
}

/// One note for each rule, with all its places.
void addHealed(const std::vector<lint::Finding>& findings, std::vector<std::string>& notes)
{
    std::map<std::string, std::pair<std::set<std::string>, std::string>> byRule;
    for (const lint::Finding& finding : findings)
        if (isHealedInLab(finding))
            byRule.try_emplace(finding.rule, std::set<std::string>(), finding.message)
                .first->second.first.insert(placeText(finding.place));
    for (const auto& [rule, one] : byRule)
        notes.push_back(filled(Words::tr("%1: The lab does not show this fault: %2"), {someOf(one.first), one.second}));
}

/// What nobody has read, as far as it matters to a lab.
void addGaps(Deployment deployment, std::vector<std::string>& notes)
{
    for (Server& server : deployment.servers)
        std::erase_if(server.flags, [](const Flag& flag) { return isFlagOfLab(flag.name); });
    for (const ListedGap& listed : gapsOf(deployment))
        if (const Aspect aspect = listed.gap.aspect; aspect != Aspect::Storage && aspect != Aspect::Release)
            notes.push_back(asLine(listed));
}

} // namespace of_deployment_detail

lab::NodeSpec* ClusterNodes::nodeFor(const std::string& server)
{
    const auto name = nodeNames.find(server);
    const auto node =
        name == nodeNames.end() ? nodes.end() : std::ranges::find(nodes, name->second, &lab::NodeSpec::name);
    return node == nodes.end() ? nullptr : &*node;
}

Result<ClusterNodes> nodesOf(const Deployment& deployment)
{
    namespace detail = of_deployment_detail;
    auto findings = deployment.isRunning ? std::vector<lint::Finding>() : lint::check(detail::readingOf(deployment));
    std::vector<std::string> notes;
    detail::addHealed(findings, notes);
    detail::addGaps(deployment, notes);
    auto withFiles = withOperatorsFiles(deployment, notes);
    return detail::Translation(std::move(withFiles), std::move(findings)).run(notes);
}

ClusterFiles labFolderOf(const ClusterNodes& cluster, const std::string& title)
{
    std::vector<std::string> notes;
    std::set<std::string> said; // several nodes may have the same to say
    for (const std::string& note : cluster.notes)
        if (said.insert(note).second)
            notes.push_back(visibleLine(note));
    std::string setup;
    for (const ClusterSilence& silence : cluster.silences)
        setup += "- silence.create:\n    at: " + silence.at + "\n    matchers: " + yaml::quoteScalar(silence.matchers) +
            "\n    for: " + formatGoDuration(silence.lasts) + "\n    comment: " + yaml::quoteScalar(silence.comment) +
            "\n";
    const lab::ClusterHead head{.title = title,
        .timings = {},
        .notes = notes,
        .setup = setup.empty() ? setup : "setup:\n" + setup,
        .site = cluster.site};
    return {.files = lab::labFiles(head, cluster.nodes), .notes = notes};
}

Result<ClusterFiles> clusterOf(const Deployment& deployment, const std::string& title)
{
    auto cluster = nodesOf(deployment);
    HALAB_TRY(cluster);
    if (const auto alerts = alertsOfAbsence(deployment); !alerts.empty())
        silenceInvented(
            *cluster, [&](const std::string& alert, const std::string& /*labels*/) { return alerts.contains(alert); });
    return labFolderOf(*cluster, title);
}

} // namespace halab::deploy
