// Reads the servers of Docker Compose projects and Swarm stacks.

#include "base/i18n.h"
#include "deploy/fields/field_table.h"
#include "deploy/image_user.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/machines.h"
#include "deploy/sources/docker_run.h"
#include "deploy/sources/dockerfile.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/proxies.h"
#include "deploy/sources/readers.h"
#include "deploy/sources/rendering.h"
#include "host/address.h"
#include "host/standard_input.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace halab::deploy {

namespace {

using compose::ComposeService;

/// The maximum number of replicas that are modelled for one Compose service. More replicas would reveal nothing new.
constexpr int replicasMax = 10;

/// Returns true if the service runs as another user than root or the image's own, and keeps its data in a folder whose
/// owner comes from the image. A bind mount has the owner that the user gave it.
bool mayLackAccessToData(const ComposeService& service, const DeployedServer& server)
{
    const std::string user = service.user.value.substr(0, service.user.value.find(':'));
    const auto holdsData = [&](const ContainerVolume& volume) {
        return (volume.type == ContainerVolume::Type::Bind || volume.type == ContainerVolume::Type::Tmpfs) &&
            (server.storage.path + "/").starts_with(normalizePath(volume.target) + "/");
    };
    const bool isImageUser = user == imageUserName(server.image) || user == std::to_string(imageUserId(server.image));
    return !user.empty() && user != "root" && user != "0" && !isImageUser &&
        std::ranges::none_of(service.volumes, holdsData);
}

/// Adds the servers of one compose project on one machine to the deployment.
class ProjectReader {
public:
    ProjectReader(
        DeploymentInput& input, const compose::ComposeProject& project, const compose::ComposeMachine& machine)
        : m_input(input)
        , m_project(project)
        , m_machine(machine)
    {
    }

    void read()
    {
        m_services = compose::readServices(m_input, m_project, m_machine.variables, m_topLevel, nullptr);
        detectSwarmMode();
        auto& gaps = m_input.deployment.gaps;
        gaps.append_range(m_topLevel.gaps);
        for (const ComposeService& service : m_services)
            addService(service);
    }

    /// Returns the (host name, address) pairs from `extra_hosts` and `links` of all services.
    const std::vector<std::pair<std::string, std::string>>& extraHosts() const { return m_extraHosts; }
    /// Returns true if a service uses an external or host network, so it may reach containers outside the project.
    bool usesExternalNetwork() const { return m_usesExternalNetwork; }

private:
    /// Detects Swarm mode from a deploy script if there is one, otherwise from Swarm-only settings. A `deploy` key is
    /// weak evidence, because it is often left over from a copied file.
    void detectSwarmMode()
    {
        const auto usesTasksName = [](const SourceValue& word) { return word.value.contains("tasks."); };
        bool isCertain = m_project.isInSwarm == Tristate::Yes, isLikely = false;
        bool hasComposeOnlyKeys = false;
        for (const auto& [name, network] : m_topLevel.networks)
            isCertain = isCertain || scalarOf(memberOf(network.node, "driver"), network.file).value == "overlay";
        for (const ComposeService& service : m_services) {
            isCertain = isCertain || (service.command && std::ranges::any_of(*service.command, usesTasksName));
            const auto file = fileNameOf(service.location.file);
            const bool hasSwarmFileName = file.contains("stack") || file.contains("swarm");
            isLikely = isLikely || service.isInSwarm == Tristate::Yes || (service.isGlobal && hasSwarmFileName);
            hasComposeOnlyKeys = hasComposeOnlyKeys || !service.containerName.empty() || !service.dockerfile.empty();
        }
        m_isInSwarm = m_project.isInSwarm != Tristate::No && (isCertain || isLikely);
        m_isSwarmGuessed = m_isInSwarm && !isCertain && hasComposeOnlyKeys;
    }

    static bool isServerService(const ComposeService& service)
    {
        return detectServerKind(service.image.value, {}) != ServerKind::Other;
    }

    static std::set<std::string> networkNamesOf(const ComposeService& service)
    {
        std::set<std::string> out;
        for (const auto& [name, aliases] : service.networks)
            out.insert(name);
        return out.empty() ? std::set<std::string>{"default"} : out;
    }

    /// Adds the network settings that may keep `service` from another server or from its receivers.
    void addNetworkGaps(const ComposeService& service, std::vector<Gap>& out) const
    {
        const auto addGap = [&](std::string text) {
            out.push_back({.reason = Gap::Reason::Skipped,
                .location = {.file = m_project.files.front()},
                .text = std::move(text),
                .impact = AlertingImpact::Delivery});
        };
        const auto networks = networkNamesOf(service);
        const auto sharesNoNetwork = [&](const ComposeService& other) {
            return isServerService(other) &&
                std::ranges::none_of(networkNamesOf(other), [&](const auto& name) { return networks.contains(name); });
        };
        if (std::ranges::any_of(m_services, sharesNoNetwork))
            addGap(I18n::tr("Some servers share no network. In a simulation they would reach each other."));
        const auto isInternal = [&](const std::string& name) {
            const auto found = m_topLevel.networks.find(name);
            return found != m_topLevel.networks.end() && memberText(found->second.node, "internal") == "true";
        };
        if (detectServerKind(service.image.value, {}) == ServerKind::Alertmanager &&
            std::ranges::all_of(networks, isInternal))
            addGap(I18n::tr("Alertmanager is only on internal networks. HA Lab does not judge whether it reaches its "
                            "receivers."));
        for (const auto& [host, address] : service.extraHosts)
            if (const auto other = std::ranges::find(m_services, host, &ComposeService::name);
                other != m_services.end() && isServerService(*other) && !address.empty())
                out.push_back(unappliedSettingGap("extra_hosts: " + host, service.location));
    }

    std::vector<Gap> gapsOfService(const ComposeService& service) const
    {
        std::vector<Gap> out = service.gaps;
        out.append_range(m_machine.gaps);
        const auto assume = [&](ServerAspect aspect, const SourceLocation& location, std::string text) {
            out.push_back(
                {.reason = Gap::Reason::Assumed, .aspect = aspect, .location = location, .text = std::move(text)});
        };
        const std::string& mainFile = m_project.files.front();
        if (m_isSwarmGuessed)
            assume(ServerAspect::Network, {.file = mainFile},
                I18n::tr("No file says how this is started. By `deploy` HA Lab assumes a Swarm."));
        const auto isServerInOtherFile = [&](const ComposeService& other) {
            return other.location.file != service.location.file && mentionsServers(other.image.value);
        };
        if (std::ranges::contains(m_project.assumedFiles, service.location.file) &&
            std::ranges::any_of(m_services, isServerInOtherFile))
            assume(ServerAspect::Network, {.file = service.location.file},
                formatText(I18n::tr("HA Lab assumes that this file is started together with %1, on the same machine."),
                    {mainFile}));
        addNetworkGaps(service, out);
        if (!service.assumedProfiles.empty()) {
            assume(ServerAspect::Replicas, service.profilesLocation,
                I18n::tr("No file chooses a profile. HA Lab assumes that this service is started."));
            const auto startsTogether = [&](const ComposeService& other) {
                return !isServerService(other) || other.assumedProfiles == service.assumedProfiles;
            };
            if (std::ranges::all_of(m_services, startsTogether))
                out.back().impact = AlertingImpact::None;
        }
        if (service.isGlobal && !m_isInSwarm && m_project.isInSwarm == Tristate::Unknown)
            assume(ServerAspect::Replicas, service.location,
                I18n::tr("Only a Swarm follows `mode: global`, and nothing shows one. HA Lab assumes one container."));
        else if (service.isGlobal && replicaCount(service) > 1)
            assume(ServerAspect::Replicas, service.location,
                I18n::tr("It runs on each node of the Swarm. HA Lab assumes 2 nodes."));
        else if (!service.replicas && service.replicasLocation.line > 0)
            assume(ServerAspect::Replicas, service.replicasLocation,
                formatText(I18n::tr("The files do not give this number. HA Lab assumes %1."), {"1"}));
        else if (service.replicas > replicasMax)
            out.push_back({.reason = Gap::Reason::Truncated,
                .location = service.replicasLocation,
                .text = formatText(I18n::tr("Of these %1 replicas HA Lab looks at %2."),
                    {std::to_string(*service.replicas), std::to_string(replicasMax)})});
        return out;
    }

    bool isGlobalSwarmService(const ComposeService& service) const { return service.isGlobal && m_isInSwarm; }

    /// Returns the number of containers to model. A global Swarm service is assumed to run on two nodes, unless it is
    /// pinned to one.
    int replicaCount(const ComposeService& service) const
    {
        if (!isGlobalSwarmService(service))
            return std::min(service.replicas.value_or(1), replicasMax);
        return service.nodeConstraints.contains("node.hostname==") ? 1 : 2;
    }

    /// Returns the networks of `service`, with nullptr for each external one.
    std::vector<const DockerNetwork*> networksOf(const ComposeService& service)
    {
        std::vector<const DockerNetwork*> out;
        for (const std::string& name : networkNamesOf(service)) {
            const auto found = m_topLevel.networks.find(name);
            const auto* node = found == m_topLevel.networks.end() ? nullptr : found->second.node;
            const auto* external = memberOf(node, "external");
            if (external != nullptr && external->scalar != "false") {
                m_usesExternalNetwork = true;
                out.push_back(nullptr);
                continue;
            }
            DockerNetwork& network = m_networks[name];
            const auto* isInternal = memberOf(node, "internal");
            network.isInternal = isInternal != nullptr && isInternal->scalar != "false";
            const auto* driver = memberOf(node, "driver");
            network.isHostLocal = driver == nullptr || driver->scalar == "bridge";
            for (const auto& range : itemsOf(memberOf(memberOf(node, "ipam"), "config")))
                if (const auto* subnet = memberOf(&range, "subnet"))
                    network.subnet = subnet->scalar;
            out.push_back(&network);
        }
        return out;
    }

    DockerContainer makeContainer(const ComposeService& service)
    {
        DockerContainer out;
        out.name = service.name;
        out.platform = service.platform;
        out.site = m_project.site;
        const bool isScheduled = m_isInSwarm ||
            (m_project.isInSwarm == Tristate::Unknown && service.isInSwarm == Tristate::Unknown &&
                service.replicas.value_or(1) > 1);
        if (!isScheduled)
            out.machine =
                // variants do not share a machine
                m_machine.name.empty() ? "Docker of " + m_project.site : m_machine.name;
        out.nodeConstraints = isScheduled ? service.nodeConstraints : "";
        out.reusesAnonymousVolumes = !isScheduled;
        out.location = service.location;
        out.gaps = gapsOfService(service);
        out.image = service.image;
        out.entrypoint = service.entrypoint;
        out.arguments = service.command;
        out.environment = service.environment;
        out.isEnvironmentKnown = service.isEnvironmentKnown;
        out.volumes = service.volumes;
        out.publishedPorts = service.publishedPorts;
        setNetwork(service, out);
        if (!service.dockerfile.empty())
            applyDockerfile(m_input, service.dockerfile, service.buildContext, out);
        return out;
    }

    /// Returns true if `service` is an Alertmanager with several networks, and every other Alertmanager has exactly the
    /// same networks.
    bool sharesAllNetworksWithPeers(const ComposeService& service) const
    {
        const auto isAlertmanager = [](const ComposeService& other) {
            return other.image.value.contains("alertmanager");
        };
        const auto hasSameNetworks = [&](const ComposeService& other) {
            return !isAlertmanager(other) || networkNamesOf(other) == networkNamesOf(service);
        };
        return isAlertmanager(service) && service.networks.size() > 1 &&
            std::ranges::all_of(m_services, hasSameNetworks);
    }

    /// Returns true for "network_mode: host", and for the external network "host" that a Swarm uses instead.
    bool usesHostNetwork(const ComposeService& service) const
    {
        const auto isHost = [&](const auto& entry) {
            const auto found = m_topLevel.networks.find(entry.first);
            const auto* node = found == m_topLevel.networks.end() ? nullptr : found->second.node;
            const auto* external = memberOf(node, "external");
            const auto* name = memberOf(memberOf(node, "name") != nullptr ? node : external, "name");
            return external != nullptr && external->scalar != "false" &&
                (name == nullptr ? entry.first : name->scalar) == "host";
        };
        return service.networkMode == "host" || std::ranges::any_of(service.networks, isHost);
    }

    void setNetwork(const ComposeService& service, DockerContainer& out)
    {
        if (usesHostNetwork(service)) {
            out.names = {"localhost", "127.0.0.1"};
            out.detectsOwnAddress = Tristate::Yes; // the host's address
            m_usesExternalNetwork = true;
            return;
        }
        out.names = {service.name};
        for (const auto& other : {service.containerName, service.hostName})
            if (!other.empty() && !std::ranges::contains(out.names, other))
                out.names.push_back(other);
        for (const auto& [network, aliases] : service.networks)
            out.names.append_range(aliases);
        const bool hasOwnNetworkStack = service.networkMode.empty() || service.networkMode == "bridge";
        out.detectsOwnAddress = m_isInSwarm       ? Tristate::No // it is on both the service network and Docker's own
            : sharesAllNetworksWithPeers(service) ? Tristate::Unknown // any of its addresses will do
            : hasOwnNetworkStack                  ? detectsOwnAddress(networksOf(service))
                                                  : Tristate::Unknown;
        out.needsPublishedPorts = !m_isInSwarm && hasOwnNetworkStack && needsPublishedPorts(networksOf(service));
        out.mayHaveSidecars = !hasOwnNetworkStack ||
            std::ranges::contains(m_services, "service:" + service.name, &ComposeService::networkMode);
    }

    void addService(const ComposeService& service)
    {
        std::ranges::copy(service.extraHosts, std::back_inserter(m_extraHosts));
        if (service.replicas == 0 || service.isDisabledByProfile)
            return;
        const DockerContainer container = makeContainer(service);
        auto& servers = m_input.deployment.servers;
        const bool isSingleReplica = !isGlobalSwarmService(service) && service.replicas.value_or(1) == 1;
        if (isSingleReplica && service.replicasLocation.line == 0) {
            servers.push_back(makeReplicaServer(service, container, 1));
            return;
        }
        addReplicas(service, container);
    }

    /// Builds the server for the 1-based `replica` and sets its placement. For a Swarm it assumes the worst case:
    /// containers with the same constraints share a node, unless the service allows only one replica per node.
    DeployedServer makeReplicaServer(const ComposeService& service, const DockerContainer& container, int replica)
    {
        constexpr std::string_view pinned = "|node.hostname==";
        DeployedServer server = makeServer(m_input, container);
        server.syntax = ServerSyntax::Compose;
        if (container.needsPublishedPorts)
            server.dockerNetworks = networkNamesOf(service);
        for (const auto& [name, address] : service.extraHosts) {
            server.extraHostNames.insert(name);
            if (IpAddress::parse(address))
                server.addressByName.emplace(name, address);
        }
        if (server.kind != ServerKind::Other && mayLackAccessToData(service, server))
            server.gaps.push_back({.location = service.user.location,
                .text = formatText(I18n::tr("The image's data folder belongs to nobody. The user %1 may be unable to "
                                            "write there, and the server then does not start."),
                    {service.user.value}),
                .impact = AlertingImpact::Delivery});
        if (!container.machine.empty())
            return server;
        const bool isOnePerNode = service.isOncePerNode || isGlobalSwarmService(service);
        if (const auto at = service.nodeConstraints.find(pinned); at != std::string::npos) {
            const std::string rest = service.nodeConstraints.substr(at + pinned.size());
            server.placement.machine = rest.substr(0, rest.find('|'));
        } else {
            server.placement = {
                .machine = "node-" + std::to_string(isOnePerNode ? replica : 1) + service.nodeConstraints,
                .source = ServerPlacement::Source::Scheduler,
                .mayShareMachine = !isOnePerNode};
        }
        return server;
    }

    /// Adds a replicated Compose service to the deployment: one server per replica, a WorkloadResource that groups
    /// them, and the service's DNS names.
    void addReplicas(const ComposeService& service, const DockerContainer& container)
    {
        Deployment& deployment = m_input.deployment;
        const int count = replicaCount(service);
        ServiceFrontend frontend;
        frontend.names = container.names;
        frontend.site = container.site;
        frontend.location = service.location;
        frontend.routing =
            m_isInSwarm ? ServiceFrontend::Routing::LoadBalanced : ServiceFrontend::Routing::AddressPerServer;
        frontend.hasSessionAffinity = Tristate::No;
        WorkloadResource resource;
        resource.name = service.name;
        resource.site = container.site;
        resource.location = service.location;
        resource.replicas = isGlobalSwarmService(service) ? std::nullopt : service.replicas;
        for (int n = 1; n <= count; ++n) {
            DockerContainer replica = container;
            if (count > 1)
                replica.name += "-" + std::to_string(n);
            replica.names = {replica.name};
            if (service.isOncePerNode || isGlobalSwarmService(service))
                replica.nodeConstraints += "|" + replica.name;
            DeployedServer server = makeReplicaServer(service, replica, n);
            server.resource = resource.name;
            resource.kind = server.kind;
            frontend.servers.push_back(server.name);
            deployment.servers.push_back(std::move(server));
        }
        if (isGlobalSwarmService(service))
            resource.antiAffinity = WorkloadResource::AntiAffinity::Required;
        deployment.resources.push_back(resource);
        deployment.frontends.push_back(frontend);
        if (!m_isInSwarm)
            return;
        frontend.names = {"tasks." + service.name};
        frontend.routing = ServiceFrontend::Routing::AddressPerServer;
        deployment.frontends.push_back(std::move(frontend));
    }

    DeploymentInput& m_input;
    const compose::ComposeProject& m_project;
    const compose::ComposeMachine& m_machine;
    compose::TopLevelElements m_topLevel;
    std::vector<ComposeService> m_services;
    std::map<std::string, DockerNetwork> m_networks;
    /// (host name, address) pairs from `extra_hosts`.
    std::vector<std::pair<std::string, std::string>> m_extraHosts;
    bool m_isInSwarm = false, m_isSwarmGuessed = false;
    bool m_usesExternalNetwork = false;
};

/// Assigns server names and host names for a Compose project that runs on several machines. A server is reachable at
/// every address on which its machine publishes ports. `extraHosts` holds (host name, address) pairs that name these
/// addresses.
/// Also restricts gossip to the published ports, except for servers on the host network. Returns false if an address in
/// `extraHosts` belongs to none of the project's machines.
bool connectMachines(
    std::span<DeployedServer> servers, const std::vector<std::pair<std::string, std::string>>& extraHosts)
{
    std::map<std::string, std::set<std::string>> names;
    for (const DeployedServer& server : servers)
        for (const PublishedPort& port : server.publishedPorts)
            if (!port.address.empty() && !port.address.starts_with("127."))
                names[server.machine].insert(port.address);
    const bool areAllHostsInProject = std::ranges::all_of(extraHosts, [&](const auto& host) {
        return std::ranges::any_of(names, [&](const auto& machine) { return machine.second.contains(host.second); });
    });
    for (auto& [machine, addresses] : names) {
        const auto known = addresses;
        for (const auto& [name, address] : extraHosts)
            if (known.contains(address))
                addresses.insert(name);
    }
    for (DeployedServer& server : servers) {
        const auto& machineNames = names[server.machine];
        for (const auto& [name, address] : extraHosts) // A hosts entry hides an alias, and this one leads nowhere.
            if (address.starts_with("127.") && name != server.name)
                std::erase(server.names, name);
        // If the machine has a name such as "alertmanager-1", use it for the machine's "alertmanager" service.
        const auto alias = std::ranges::find_if(machineNames,
            [&](const std::string& name) { return name.starts_with(server.name) && name != server.name; });
        if (alias == machineNames.end())
            server.qualifyName(" on " + server.machine);
        else
            server.name = *alias;
        server.names.append_range(machineNames);
        server.machineNames = machineNames;
        for (const auto& [name, address] : extraHosts)
            if (machineNames.contains(address))
                server.addressByName.emplace(name, address);
        const bool usesHostNetwork = std::ranges::contains(server.names, "localhost");
        if (server.kind == ServerKind::Alertmanager && !usesHostNetwork) {
            server.gossipIngressPorts = findGossipPorts(server);
            server.detectsOwnAddress = Tristate::No; // other machines cannot reach the container address
        }
    }
    return areAllHostsInProject;
}

/// Returns `project` with the output of `docker compose config` as its only file, or unchanged if it is not rendered.
compose::ComposeProject renderProject(
    DeploymentInput& input, compose::ComposeProject project, const compose::ComposeMachine& machine)
{
    RenderCommand command{.tool = RenderCommand::Tool::Compose, .arguments = {}, .folder = project.folder};
    for (const std::string& file : project.files)
        command.arguments.push_back("--file=" + file);
    if (!machine.envFile.empty())
        command.arguments.push_back("--env-file=" + machine.envFile);
    if (!machine.variables.contains("COMPOSE_PROFILES"))
        command.arguments.emplace_back("--profile=*");
    command.arguments.emplace_back("config");
    if (const auto output = renderFile(input, project.files.front(), command); !output.empty())
        project.files = {output};
    return project;
}

void readProject(DeploymentInput& input, const compose::ComposeProject& project)
{
    std::set<std::string> referencedVariables;
    compose::TopLevelElements topLevel;
    const auto services = compose::readServices(input, project, {}, topLevel, &referencedVariables);
    const bool isRenderable = project.files.front() != standardInputName &&
        std::ranges::any_of(services,
            [](const ComposeService& service) { return mentionsServers(service.name + service.image.value); });
    const auto machines = compose::findMachines(input, project, referencedVariables);
    const auto first = input.deployment.servers.size();
    std::vector<std::pair<std::string, std::string>> extraHosts;
    bool usesExternalNetwork = false;
    for (const compose::ComposeMachine& machine : machines) {
        const auto source = isRenderable ? renderProject(input, project, machine) : project;
        ProjectReader reader(input, source, machine);
        reader.read();
        extraHosts.append_range(reader.extraHosts());
        usesExternalNetwork = usesExternalNetwork || reader.usesExternalNetwork();
    }
    Deployment& deployment = input.deployment;
    const bool areAllHostsInProject = machines.size() > 1
        ? connectMachines(std::span(deployment.servers).subspan(first), extraHosts)
        : extraHosts.empty();
    // Names with a dot may come from any DNS server; names without one only from Docker.
    deployment.sitesWithExternalNames.push_back(project.site);
    const bool hasCustomDns = std::ranges::any_of(std::span(deployment.servers).subspan(first),
        [](const DeployedServer& server) { return server.kind != ServerKind::Other && usesCustomDns(server.gaps); });
    if (!usesExternalNetwork && areAllHostsInProject && !hasCustomDns)
        deployment.knownDomains.push_back({.name = {}, .site = project.site});
    addProxyFrontends(deployment, first);
    // Numbered files ("compose-1.yaml", "compose-2.yaml") are for different machines, so they are not variants.
    const auto file = fileNameOf(project.files.back());
    if (file.find_first_of("0123456789") == std::string_view::npos)
        input.variants[project.site] = {.family = "compose " + project.folder,
            .file = project.files.at(project.assumedFiles.empty() ? project.files.size() - 1 : 0)};
}

} // namespace

void readCompose(DeploymentInput& input)
{
    for (const compose::ComposeProject& project : compose::findProjects(input))
        readProject(input, project);
}

} // namespace halab::deploy
