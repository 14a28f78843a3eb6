// Reads the servers of Docker Compose projects and Swarm stacks.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/machines.h"
#include "deploy/sources/docker_run.h"
#include "deploy/sources/dockerfile.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/proxies.h"
#include "deploy/sources/readers.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <span>
#include <utility>

namespace halab::deploy {

namespace {

using compose::Service;

constexpr int replicasMax = 10; ///< Replicas modelled per service; more would reveal nothing new.

/// Adds the servers of one compose project on one machine to the deployment.
class ProjectReader {
public:
    ProjectReader(Reading& reading, const compose::Project& project, const compose::Machine& machine)
        : m_reading(reading)
        , m_project(project)
        , m_machine(machine)
    {
    }

    void read()
    {
        m_services = compose::readServices(m_reading, m_project, m_machine.variables, m_shared, nullptr);
        findSwarm();
        auto& gaps = m_reading.deployment.gaps;
        gaps.insert(gaps.end(), m_shared.gaps.begin(), m_shared.gaps.end());
        for (const Service& service : m_services)
            add(service);
    }

    /// Returns the (host name, address) pairs from `extra_hosts` and `links` of all services.
    const std::vector<std::pair<std::string, std::string>>& hosts() const { return m_hosts; }
    /// Returns true if a service uses an external or host network, so it may reach containers outside the project.
    bool hasOtherContainers() const { return m_hasOtherContainers; }

private:
    /// Detects Swarm mode from a deploy script if there is one, otherwise from Swarm-only settings. A `deploy` key is
    /// weak evidence, because it is often left over from a copied file.
    void findSwarm()
    {
        const auto asksForTasks = [](const Text& word) { return word.value.find("tasks.") != std::string::npos; };
        bool isSure = m_project.isInSwarm == Answer::Yes, isLikely = false;
        bool hasWordsOfCompose = false;
        for (const auto& [name, network] : m_shared.networks)
            isSure = isSure || textOf(memberOf(network.node, "driver"), network.file).value == "overlay";
        for (const Service& service : m_services) {
            isSure = isSure || (service.command && std::ranges::any_of(*service.command, asksForTasks));
            const auto file = fileNameOf(service.place.file);
            const bool isCalledSo =
                file.find("stack") != std::string_view::npos || file.find("swarm") != std::string_view::npos;
            isLikely = isLikely || service.isInSwarm == Answer::Yes || (service.isOnEachNode && isCalledSo);
            hasWordsOfCompose = hasWordsOfCompose || !service.containerName.empty() || !service.dockerfile.empty();
        }
        m_isInSwarm = m_project.isInSwarm != Answer::No && (isSure || isLikely);
        m_isSwarmGuessed = m_isInSwarm && !isSure && hasWordsOfCompose;
    }

    std::vector<Gap> gapsOfService(const Service& service) const
    {
        std::vector<Gap> out = service.gaps;
        out.insert(out.end(), m_machine.gaps.begin(), m_machine.gaps.end());
        const auto assume = [&](Aspect aspect, const Place& place, std::string text) {
            out.push_back({.why = Gap::Why::Assumed, .aspect = aspect, .place = place, .text = std::move(text)});
        };
        const std::string& main = m_project.files.front();
        if (m_isSwarmGuessed)
            assume(Aspect::Network, {.file = main},
                Words::tr("No file says how this is started. By `deploy` HA Lab assumes a Swarm."));
        const auto isElsewhere = [&](const Service& one) {
            return one.place.file != service.place.file && speaksOfServers(one.image.value);
        };
        if (std::ranges::find(m_project.guessed, service.place.file) != m_project.guessed.end() &&
            std::ranges::any_of(m_services, isElsewhere))
            assume(Aspect::Network, {.file = service.place.file},
                filled(Words::tr("HA Lab assumes that this file is started together with %1, on the same machine."),
                    {main}));
        const auto isOn = [](const Service& one, const std::string& network) {
            return one.networks.empty() ? network == "default" : one.networks.contains(network);
        };
        const auto isApart = [&](const Service& one) {
            return kindOf(one.image.value, {}) != Kind::Other && !(isOn(one, "default") && isOn(service, "default")) &&
                std::ranges::none_of(service.networks, [&](const auto& its) { return isOn(one, its.first); });
        };
        if (std::ranges::any_of(m_services, isApart))
            out.push_back({.why = Gap::Why::PassedOver,
                .place = {.file = main},
                .text =
                    Words::tr("Some servers share no network. HA Lab does not judge whether they reach each other.")});
        if (service.isOnEachNode && !m_isInSwarm && m_project.isInSwarm == Answer::Unknown)
            assume(Aspect::Replicas, service.place,
                Words::tr("Only a Swarm follows `mode: global`, and nothing shows one. HA Lab assumes one container."));
        else if (service.isOnEachNode && countOf(service) > 1)
            assume(Aspect::Replicas, service.place,
                Words::tr("It runs on each node of the Swarm. HA Lab assumes 2 nodes."));
        else if (!service.replicas && service.replicasPlace.line > 0)
            assume(Aspect::Replicas, service.replicasPlace,
                filled(Words::tr("The files do not give this number. HA Lab assumes %1."), {"1"}));
        else if (service.replicas > replicasMax)
            out.push_back({.why = Gap::Why::CutOff,
                .place = service.replicasPlace,
                .text = filled(Words::tr("Of these %1 replicas HA Lab looks at %2."),
                    {std::to_string(*service.replicas), std::to_string(replicasMax)})});
        return out;
    }

    bool isOnEachNode(const Service& service) const { return service.isOnEachNode && m_isInSwarm; }

    /// Returns the number of containers to model. A global Swarm service is assumed to run on two nodes, unless it is
    /// pinned to one.
    int countOf(const Service& service) const
    {
        if (!isOnEachNode(service))
            return std::min(service.replicas.value_or(1), replicasMax);
        return service.nodes.find("node.hostname==") != std::string::npos ? 1 : 2;
    }

    /// Returns the networks of `service`, with nullptr for each external one.
    std::vector<const DockerNetwork*> networksOf(const Service& service)
    {
        std::vector<const DockerNetwork*> out;
        auto names = service.networks;
        if (names.empty())
            names["default"];
        for (const auto& [name, aliases] : names) {
            const auto found = m_shared.networks.find(name);
            const auto* node = found == m_shared.networks.end() ? nullptr : found->second.node;
            const auto* external = memberOf(node, "external");
            if (external != nullptr && external->scalar != "false") {
                m_hasOtherContainers = true;
                out.push_back(nullptr);
                continue;
            }
            DockerNetwork& network = m_networks[name];
            const auto* isInternal = memberOf(node, "internal");
            network.isInternal = isInternal != nullptr && isInternal->scalar != "false";
            const auto* driver = memberOf(node, "driver");
            network.endsAtMachine = driver == nullptr || driver->scalar == "bridge";
            for (const auto& range : itemsOf(memberOf(memberOf(node, "ipam"), "config")))
                if (const auto* subnet = memberOf(&range, "subnet"))
                    network.subnet = subnet->scalar;
            out.push_back(&network);
        }
        return out;
    }

    Container containerOf(const Service& service)
    {
        Container out;
        out.name = service.name;
        out.site = m_project.site;
        const bool isPlaced = m_isInSwarm ||
            (m_project.isInSwarm == Answer::Unknown && service.isInSwarm == Answer::Unknown &&
                service.replicas.value_or(1) > 1);
        if (!isPlaced)
            out.machine =
                // variants do not share a machine
                m_machine.name.empty() ? "Docker of " + m_project.site : m_machine.name;
        out.nodes = isPlaced ? service.nodes : "";
        out.carriesVolumesOver = !isPlaced;
        out.place = service.place;
        out.gaps = gapsOfService(service);
        out.image = service.image;
        out.entrypoint = service.entrypoint;
        out.arguments = service.command;
        out.environment = service.environment;
        out.isEnvironmentKnown = service.isEnvironmentKnown;
        out.volumes = service.volumes;
        out.published = service.published;
        setNetwork(service, out);
        if (!service.dockerfile.empty())
            addBuilt(m_reading, service.dockerfile, service.buildContext, out);
        return out;
    }

    /// Returns true if `service` is an Alertmanager on several networks and all other Alertmanagers are on the same
    /// ones.
    bool sharesItsNetworks(const Service& service) const
    {
        const auto isAlertmanager = [](const Service& one) {
            return one.image.value.find("alertmanager") != std::string::npos;
        };
        const auto isBeside = [&](const Service& one) {
            return !isAlertmanager(one) || std::ranges::equal(one.networks, service.networks, {}, firstOf, firstOf);
        };
        return isAlertmanager(service) && service.networks.size() > 1 && std::ranges::all_of(m_services, isBeside);
    }
    static const std::string& firstOf(const std::pair<const std::string, std::vector<std::string>>& one)
    {
        return one.first;
    }

    /// Returns true for "network_mode: host", and for the external network "host" that a Swarm uses instead.
    bool sharesNetworkOfMachine(const Service& service) const
    {
        const auto isHost = [&](const auto& one) {
            const auto found = m_shared.networks.find(one.first);
            const auto* node = found == m_shared.networks.end() ? nullptr : found->second.node;
            const auto* external = memberOf(node, "external");
            const auto* name = memberOf(memberOf(node, "name") != nullptr ? node : external, "name");
            return external != nullptr && external->scalar != "false" &&
                (name == nullptr ? one.first : name->scalar) == "host";
        };
        return service.networkMode == "host" || std::ranges::any_of(service.networks, isHost);
    }

    void setNetwork(const Service& service, Container& out)
    {
        if (sharesNetworkOfMachine(service)) {
            out.names = {"localhost", "127.0.0.1"};
            out.knowsItsAddress = Answer::Yes; // the host's address
            m_hasOtherContainers = true;
            return;
        }
        out.names = {service.name};
        for (const auto& other : {service.containerName, service.hostName})
            if (!other.empty() && std::ranges::find(out.names, other) == out.names.end())
                out.names.push_back(other);
        for (const auto& [network, aliases] : service.networks)
            out.names.insert(out.names.end(), aliases.begin(), aliases.end());
        const bool isAlone = service.networkMode.empty() || service.networkMode == "bridge";
        out.knowsItsAddress = m_isInSwarm ? Answer::No // it is on both the service network and Docker's own
            : sharesItsNetworks(service)  ? Answer::Unknown // any of its addresses will do
            : isAlone                     ? knowsItsAddress(networksOf(service))
                                          : Answer::Unknown;
        out.isBehindPorts = !m_isInSwarm && isAlone && isBehindPorts(networksOf(service));
    }

    void add(const Service& service)
    {
        for (const auto& host : service.hosts)
            m_hosts.push_back(host);
        if (service.replicas == 0 || service.isLeftOut)
            return;
        const Container container = containerOf(service);
        auto& servers = m_reading.deployment.servers;
        const bool isOne = !isOnEachNode(service) && service.replicas.value_or(1) == 1;
        if (isOne && service.replicasPlace.line == 0) {
            servers.push_back(serverOf(service, container, 1));
            return;
        }
        addReplicas(service, container);
    }

    /// Builds the server for the 1-based `replica` and sets its placement. A Swarm may put all containers with the same
    /// constraints on one node.
    Server serverOf(const Service& service, const Container& container, int replica)
    {
        constexpr std::string_view pinned = "|node.hostname==";
        Server server = makeServer(m_reading, container);
        if (!container.machine.empty())
            return server;
        const bool isApart = service.isOncePerNode || isOnEachNode(service);
        if (const auto at = service.nodes.find(pinned); at != std::string::npos) {
            const std::string rest = service.nodes.substr(at + pinned.size());
            server.placement.machine = rest.substr(0, rest.find('|'));
        } else {
            server.placement = {.machine = "node-" + std::to_string(isApart ? replica : 1) + service.nodes,
                .by = Placement::By::Scheduler,
                .mayShare = !isApart};
        }
        return server;
    }

    /// Adds the servers, the resource and the DNS names of a replicated service.
    void addReplicas(const Service& service, const Container& container)
    {
        Deployment& deployment = m_reading.deployment;
        const int count = countOf(service);
        Front front;
        front.names = container.names;
        front.site = container.site;
        front.place = service.place;
        front.leads = m_isInSwarm ? Front::Leads::ToAnyOne : Front::Leads::ToEach;
        front.keepsToOne = Answer::No;
        Resource resource;
        resource.name = service.name;
        resource.site = container.site;
        resource.place = service.place;
        resource.replicas = isOnEachNode(service) ? std::nullopt : service.replicas;
        for (int n = 1; n <= count; ++n) {
            Container one = container;
            if (count > 1)
                one.name += "-" + std::to_string(n);
            one.names = {one.name};
            if (service.isOncePerNode || isOnEachNode(service))
                one.nodes += "|" + one.name;
            Server server = serverOf(service, one, n);
            server.resource = resource.name;
            resource.kind = server.kind;
            front.servers.push_back(server.name);
            deployment.servers.push_back(std::move(server));
        }
        if (isOnEachNode(service))
            resource.areKeptApart = Resource::Apart::Required;
        deployment.resources.push_back(resource);
        deployment.fronts.push_back(front);
        if (!m_isInSwarm)
            return;
        front.names = {"tasks." + service.name};
        front.leads = Front::Leads::ToEach;
        deployment.fronts.push_back(std::move(front));
    }

    Reading& m_reading;
    const compose::Project& m_project;
    const compose::Machine& m_machine;
    compose::Shared m_shared;
    std::vector<Service> m_services;
    std::map<std::string, DockerNetwork> m_networks;
    /// (host name, address) pairs from `extra_hosts`.
    std::vector<std::pair<std::string, std::string>> m_hosts;
    bool m_isInSwarm = false, m_isSwarmGuessed = false;
    bool m_hasOtherContainers = false;
};

/// Names the servers of a multi-machine project and sets how they are reached: by the addresses of their machine's
/// published ports, and by the names that `extraHosts` gives these. Returns false if `extraHosts` also points to other
/// machines.
bool joinMachines(std::span<Server> servers, const std::vector<std::pair<std::string, std::string>>& hosts)
{
    std::map<std::string, std::set<std::string>> names;
    for (const Server& server : servers)
        for (const Published& port : server.published)
            if (!port.address.empty() && !port.address.starts_with("127."))
                names[server.machine].insert(port.address);
    const bool areAllOurs = std::ranges::all_of(hosts, [&](const auto& host) {
        return std::ranges::any_of(names, [&](const auto& machine) { return machine.second.contains(host.second); });
    });
    for (auto& [machine, addresses] : names) {
        const auto known = addresses;
        for (const auto& [name, address] : hosts)
            if (known.contains(address))
                addresses.insert(name);
    }
    for (Server& server : servers) {
        const auto& others = names[server.machine];
        // If the machine has a name such as "alertmanager-1", use it for the machine's "alertmanager" service.
        const auto called = std::ranges::find_if(
            others, [&](const std::string& name) { return name.starts_with(server.name) && name != server.name; });
        const std::string own = called == others.end() ? server.name + " on " + server.machine : *called;
        server.names.insert(server.names.end(), others.begin(), others.end());
        server.name = own;
        const bool hasNetworkOfMachine = std::ranges::find(server.names, "localhost") != server.names.end();
        if (server.kind == Kind::Alertmanager && !hasNetworkOfMachine) {
            server.gossipWays = gossipWays(server);
            server.knowsItsAddress = Answer::No; // other machines cannot reach the container address
        }
    }
    return areAllOurs;
}

void readProject(Reading& reading, const compose::Project& project)
{
    std::set<std::string> asked;
    compose::Shared shared;
    compose::readServices(reading, project, {}, shared, &asked);
    const auto machines = compose::findMachines(reading, project, asked);
    const auto first = reading.deployment.servers.size();
    std::vector<std::pair<std::string, std::string>> hosts;
    bool hasOtherContainers = false;
    for (const compose::Machine& machine : machines) {
        ProjectReader reader(reading, project, machine);
        reader.read();
        hosts.insert(hosts.end(), reader.hosts().begin(), reader.hosts().end());
        hasOtherContainers = hasOtherContainers || reader.hasOtherContainers();
    }
    Deployment& deployment = reading.deployment;
    const bool areHostsOurs =
        machines.size() > 1 ? joinMachines(std::span(deployment.servers).subspan(first), hosts) : hosts.empty();
    // Names with a dot may come from any DNS server; names without one only from Docker.
    deployment.sitesWithOtherNames.push_back(project.site);
    if (!hasOtherContainers && areHostsOurs)
        deployment.domains.push_back({.name = {}, .site = project.site});
    addProxies(deployment, first);
    // Numbered files ("compose-1.yaml", "compose-2.yaml") are for different machines, so they are not variants.
    const auto file = fileNameOf(project.files.back());
    if (file.find_first_of("0123456789") == std::string_view::npos)
        reading.variants[project.site] = {.family = "compose " + project.folder,
            .file = project.files.at(project.guessed.empty() ? project.files.size() - 1 : 0)};
}

} // namespace

void readCompose(Reading& reading)
{
    for (const compose::Project& project : compose::findProjects(reading))
        readProject(reading, project);
}

} // namespace halab::deploy
