// Reads containers that are started by shell scripts or Podman Quadlet units.

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/docker_run.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/proxies.h"
#include "deploy/sources/readers.h"
#include "deploy/sources/shell/script.h"
#include "deploy/sources/systemd/quadlets.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy {

namespace {

bool isDockerScript(const std::string& name, const std::string& text)
{
    const auto file = fileNameOf(name);
    const bool isShell = file.ends_with(".sh") || file.ends_with(".bash") || text.starts_with("#!");
    const auto mentionsRuntime = text.contains("docker") || text.contains("podman");
    return isShell && mentionsRuntime && text.contains(" run");
}

/// Removes all digits, so that "vm1.sh" and "vm2.sh" both become "vm.sh".
std::string withoutDigits(std::string_view name)
{
    std::string out(name);
    std::erase_if(out, [](char c) { return c >= '0' && c <= '9'; });
    return out;
}

/// Returns the known values of `flag` in the container's arguments.
std::vector<std::string> knownFlagValues(const DockerContainer& container, std::string_view flag)
{
    std::vector<std::string> out;
    for (const ServerFlag& parsed : readFlags(container.arguments.value_or(std::vector<SourceValue>{})))
        if (parsed.name == flag && parsed.value.known)
            out.push_back(parsed.value.value);
    return out;
}

/// Returns true if two containers with the same name appear to run on different machines. False means that they are two
/// ways to start one container.
/// Different advertise addresses always indicate two machines. Different peers or environment variables do so only if
/// `areScriptsNumbered`, that is, if the names of the start scripts differ only in digits.
bool areOnTwoMachines(const DockerContainer& a, const DockerContainer& b, bool areScriptsNumbered)
{
    const auto addressesA = knownFlagValues(a, "cluster.advertise-address"),
               addressesB = knownFlagValues(b, "cluster.advertise-address");
    if (!addressesA.empty() && !addressesB.empty() && addressesA != addressesB)
        return true;
    const auto variableValue = [](const DockerContainer& container, const std::string& name) {
        const auto found = container.environment.find(name);
        return found == container.environment.end() ? std::string() : found->second.value;
    };
    const auto differs = [&](const auto& variable) {
        return variableValue(a, variable.first) != variableValue(b, variable.first);
    };
    const bool environmentsDiffer =
        std::ranges::any_of(a.environment, differs) || std::ranges::any_of(b.environment, differs);
    return areScriptsNumbered &&
        (environmentsDiffer || knownFlagValues(a, "cluster.peer") != knownFlagValues(b, "cluster.peer"));
}

/// The default networks of Docker and Podman.
constexpr std::array<std::string_view, 6> defaultNetworks{
    "bridge", "default", "podman", "private", "pasta", "slirp4netns"};

/// Adds the containers of all scripts and Quadlet units to the deployment.
class DockerReader {
public:
    explicit DockerReader(DeploymentInput& input)
        : m_input(input)
    {
    }

    void readScript(const std::string& name)
    {
        std::vector<DockerRun> runs;
        const auto gaps = shell::readScript(m_input.files, name, [&](const shell::ShellCommand& command) {
            if (auto network = readNetworkCreate(command.words))
                m_networks[network->first] = network->second;
            else if (auto run = readDockerRun(m_input, command.words, command.folder))
                runs.push_back(std::move(*run));
        });
        for (DockerRun& run : runs) {
            if (run.container.name.empty())
                run.container.name = imageName(run.container.image.value);
            run.container.gaps.append_range(gaps);
        }
        if (!gaps.empty() && runs.empty() && mentionsServers(m_input.files.at(name)))
            m_input.deployment.gaps.push_back(
                {.reason = Gap::Reason::Truncated, .location = gaps.back().location, .text = gaps.back().text});
        const std::string machine = machineOf(name, runs);
        for (DockerRun& run : runs) {
            m_scriptContainers.emplace_back(name, run.container);
            addContainer(std::move(run), machine);
        }
    }

    void addQuadlets(systemd::Quadlets quadlets)
    {
        m_networks.merge(quadlets.networks);
        for (DockerRun& run : quadlets.runs)
            addContainer(std::move(run), quadlets.machine);
    }

private:
    /// Returns the name of the machine that `script` runs on. Scripts in one folder share a machine unless their
    /// containers indicate otherwise.
    std::string machineOf(const std::string& script, const std::vector<DockerRun>& runs) const
    {
        const std::string folder = folderOf(script);
        std::string defaultMachine = "Docker of " + (folder.empty() ? "." : folder);
        for (const auto& [other, container] : m_scriptContainers)
            for (const DockerRun& run : runs)
                if (folderOf(other) == folder && container.name == run.container.name &&
                    detectServerKind(container.image.value, {}) != ServerKind::Other &&
                    areOnTwoMachines(container, run.container, withoutDigits(other) == withoutDigits(script)))
                    return defaultMachine + ", " + std::string(fileNameOf(script));
        return defaultMachine;
    }

    void addContainer(DockerRun run, const std::string& machine)
    {
        DockerContainer& container = run.container;
        container.machine = machine;
        container.site = machine;
        const std::string network = run.networks.empty() ? "bridge" : run.networks.front();
        if (network == "host") {
            container.names = {"localhost", "127.0.0.1"};
            container.detectsOwnAddress = Tristate::Yes; // the host's address
        } else if (std::ranges::contains(defaultNetworks, network)) {
            container.detectsOwnAddress = Tristate::Yes; // but it has no DNS name
            container.needsPublishedPorts = true;
        } else if (network == "none" || network.starts_with("container:")) {
            container.mayHaveSidecars = true;
        } else {
            container.site += ", network " + network;
            container.names = std::move(run.networkAliases);
            container.names.insert(container.names.begin(), container.name);
            container.detectsOwnAddress = detectsOwnAddress(networksOf(run));
            container.needsPublishedPorts = needsPublishedPorts(networksOf(run));
        }
        auto& deployment = m_input.deployment;
        if (!std::ranges::contains(deployment.sitesWithExternalNames, container.site)) {
            // Names with a dot may come from any DNS server; names without one only from Docker.
            deployment.sitesWithExternalNames.push_back(container.site);
            if (m_networks.contains(network) && run.extraHosts.empty() && !usesCustomDns(container.gaps))
                deployment.knownDomains.push_back({.name = {}, .site = container.site});
        }
        // A branch of the script may start the same container in another way.
        const auto duplicate = std::ranges::find_if(deployment.servers, [&](const DeployedServer& server) {
            return server.name == container.name && server.machine == container.machine;
        });
        if (duplicate != deployment.servers.end()) {
            if (duplicate->location != container.location)
                duplicate->gaps.push_back({.reason = Gap::Reason::Skipped,
                    .location = container.location,
                    .text = I18n::tr("A container of this name is started here, too. HA Lab reads only the first.")});
            return;
        }
        const auto other = std::ranges::find_if(deployment.servers, [&](const DeployedServer& server) {
            return server.kind != ServerKind::Other && server.machine == machine &&
                server.location.file != container.location.file;
        });
        if (other != deployment.servers.end())
            container.gaps.push_back({.reason = Gap::Reason::Assumed,
                .aspect = ServerAspect::Placement,
                .location = container.location,
                .text = formatText(I18n::tr("HA Lab assumes that it runs on the same machine as what %1 starts."),
                    {other->location.file})});
        DeployedServer server = makeServer(m_input, container);
        if (server.kind != detectServerKind(server.image, {}) && server.kind == ServerKind::Other)
            return; // It only runs a tool from the image of a server.
        deployment.servers.push_back(std::move(server));
        // An unresolved variable in the name means that any number of these containers may run.
        if (container.name.contains("${"))
            markReplicaCountUnknown(deployment, deployment.servers.back());
    }

    /// Returns the networks of `run`, with nullptr for each one whose definition was not found.
    std::vector<const DockerNetwork*> networksOf(const DockerRun& run) const
    {
        std::vector<const DockerNetwork*> out;
        for (const std::string& name : run.networks) {
            const auto found = m_networks.find(name);
            out.push_back(found == m_networks.end() ? nullptr : &found->second);
        }
        return out;
    }

    DeploymentInput& m_input;
    std::map<std::string, DockerNetwork> m_networks;
    /// The containers read so far, each with the path of its script.
    std::vector<std::pair<std::string, DockerContainer>> m_scriptContainers;
};

} // namespace

void readDocker(DeploymentInput& input)
{
    DockerReader reader(input);
    const auto firstNew = input.deployment.servers.size();
    for (const auto& [name, text] : input.files)
        if (isDockerScript(name, text))
            reader.readScript(name);
    for (systemd::Quadlets& quadlets : systemd::readQuadlets(input))
        reader.addQuadlets(std::move(quadlets));
    addProxyFrontends(input.deployment, firstNew);
}

} // namespace halab::deploy
