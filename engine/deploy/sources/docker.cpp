// Reads containers that are started by shell scripts or Podman Quadlet units.

#include "base/words.h"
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

bool isScript(const std::string& name, const std::string& text)
{
    const auto file = fileNameOf(name);
    const bool isShell = file.ends_with(".sh") || file.ends_with(".bash") || text.starts_with("#!");
    const auto runs = text.find("docker") != std::string::npos || text.find("podman") != std::string::npos;
    return isShell && runs && text.find(" run") != std::string::npos;
}

/// Removes all digits, so that "vm1.sh" and "vm2.sh" both become "vm.sh".
std::string withoutDigits(std::string_view name)
{
    std::string out(name);
    std::erase_if(out, [](char c) { return c >= '0' && c <= '9'; });
    return out;
}

/// Returns the known values of `flag` in the container's arguments.
std::vector<std::string> valuesOf(const Container& container, std::string_view flag)
{
    std::vector<std::string> out;
    for (const Flag& one : readFlags(container.arguments.value_or(std::vector<Text>{})))
        if (one.name == flag && one.value.known)
            out.push_back(one.value.value);
    return out;
}

/// Returns true if the settings of two same-named containers from one folder show that they run on different machines.
/// Otherwise they are two ways to start one container. `areScriptsNumbered` means that the script names differ only in
/// digits.
bool areOnTwoMachines(const Container& a, const Container& b, bool areNumbered)
{
    const auto its = valuesOf(a, "cluster.advertise-address"), others = valuesOf(b, "cluster.advertise-address");
    if (!its.empty() && !others.empty() && its != others)
        return true;
    const auto textOf = [](const Container& one, const std::string& name) {
        const auto found = one.environment.find(name);
        return found == one.environment.end() ? std::string() : found->second.value;
    };
    const auto differs = [&](const auto& one) { return textOf(a, one.first) != textOf(b, one.first); };
    const bool haveOtherVariables =
        std::ranges::any_of(a.environment, differs) || std::ranges::any_of(b.environment, differs);
    return areNumbered && (haveOtherVariables || valuesOf(a, "cluster.peer") != valuesOf(b, "cluster.peer"));
}

/// The default networks of Docker and Podman.
constexpr std::array<std::string_view, 6> usualNetworks{
    "bridge", "default", "podman", "private", "pasta", "slirp4netns"};

/// Adds the containers of all scripts and Quadlet units to the deployment.
class DockerReader {
public:
    explicit DockerReader(Reading& reading)
        : m_reading(reading)
    {
    }

    void read(const std::string& name)
    {
        std::vector<DockerRun> runs;
        const auto gaps = shell::readScript(m_reading.files, name, [&](const shell::Command& command) {
            if (auto network = readNetworkCreate(command.words))
                m_networks[network->first] = network->second;
            else if (auto run = readDockerRun(m_reading, command.words, command.folder))
                runs.push_back(std::move(*run));
        });
        for (DockerRun& run : runs) {
            if (run.container.name.empty())
                run.container.name = nameOfImage(run.container.image.value);
            run.container.gaps.insert(run.container.gaps.end(), gaps.begin(), gaps.end());
        }
        if (!gaps.empty() && runs.empty() && speaksOfServers(m_reading.files.at(name)))
            m_reading.deployment.gaps.push_back(
                {.why = Gap::Why::CutOff, .place = gaps.back().place, .text = gaps.back().text});
        const std::string machine = machineOf(name, runs);
        for (DockerRun& run : runs) {
            m_started.emplace_back(name, run.container);
            add(std::move(run), machine);
        }
    }

    void read(systemd::Quadlets quadlets)
    {
        m_networks.merge(quadlets.networks);
        for (DockerRun& run : quadlets.runs)
            add(std::move(run), quadlets.machine);
    }

private:
    /// Returns the name of the machine that `script` runs on. Scripts in one folder share a machine unless their
    /// containers indicate otherwise.
    std::string machineOf(const std::string& script, const std::vector<DockerRun>& runs) const
    {
        const std::string folder = folderOf(script);
        std::string usual = "Docker of " + (folder.empty() ? "." : folder);
        for (const auto& [other, container] : m_started)
            for (const DockerRun& run : runs)
                if (folderOf(other) == folder && container.name == run.container.name &&
                    kindOf(container.image.value, {}) != Kind::Other &&
                    areOnTwoMachines(container, run.container, withoutDigits(other) == withoutDigits(script)))
                    return usual + ", " + std::string(fileNameOf(script));
        return usual;
    }

    void add(DockerRun run, const std::string& machine)
    {
        Container& container = run.container;
        container.machine = machine;
        container.site = machine;
        const std::string network = run.networks.empty() ? "bridge" : run.networks.front();
        if (network == "host") {
            container.names = {"localhost", "127.0.0.1"};
            container.knowsItsAddress = Answer::Yes; // the host's address
        } else if (std::ranges::find(usualNetworks, network) != usualNetworks.end()) {
            container.knowsItsAddress = Answer::Yes; // but it has no DNS name
            container.isBehindPorts = true;
        } else if (network == "none" || network.starts_with("container:")) {
            container.knowsItsAddress = Answer::Unknown;
        } else {
            container.site += ", network " + network;
            container.names = std::move(run.otherNames);
            container.names.insert(container.names.begin(), container.name);
            container.knowsItsAddress = knowsItsAddress(networksOf(run));
            container.isBehindPorts = isBehindPorts(networksOf(run));
        }
        auto& deployment = m_reading.deployment;
        if (std::ranges::find(deployment.sitesWithOtherNames, container.site) == deployment.sitesWithOtherNames.end()) {
            // Names with a dot may come from any DNS server; names without one only from Docker.
            deployment.sitesWithOtherNames.push_back(container.site);
            if (m_networks.contains(network) && run.hosts.empty())
                deployment.domains.push_back({.name = {}, .site = container.site});
        }
        // A branch of the script may start the same container in another way.
        const auto same = std::ranges::find_if(deployment.servers,
            [&](const Server& server) { return server.name == container.name && server.machine == container.machine; });
        if (same != deployment.servers.end()) {
            if (same->place != container.place)
                same->gaps.push_back({.why = Gap::Why::PassedOver,
                    .place = container.place,
                    .text = Words::tr("A container of this name is started here, too. HA Lab reads only the first.")});
            return;
        }
        const auto other = std::ranges::find_if(deployment.servers, [&](const Server& server) {
            return server.kind != Kind::Other && server.machine == machine && server.place.file != container.place.file;
        });
        if (other != deployment.servers.end())
            container.gaps.push_back({.why = Gap::Why::Assumed,
                .aspect = Aspect::Placement,
                .place = container.place,
                .text = filled(Words::tr("HA Lab assumes that it runs on the same machine as what %1 starts."),
                    {other->place.file})});
        deployment.servers.push_back(makeServer(m_reading, container));
        // An unresolved variable in the name means that any number of these containers may run.
        if (container.name.find("${") != std::string::npos)
            addUncounted(deployment, deployment.servers.back());
    }

    /// Returns the image name without registry, path, tag and digest.
    static std::string nameOfImage(std::string_view image)
    {
        image = fileNameOf(image.substr(0, image.find('@')));
        return std::string(image.substr(0, image.find(':')));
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

    Reading& m_reading;
    std::map<std::string, DockerNetwork> m_networks;
    /// The containers read so far, each with the path of its script.
    std::vector<std::pair<std::string, Container>> m_started;
};

} // namespace

void readDocker(Reading& reading)
{
    DockerReader reader(reading);
    const auto before = reading.deployment.servers.size();
    for (const auto& [name, text] : reading.files)
        if (isScript(name, text))
            reader.read(name);
    for (systemd::Quadlets& quadlets : systemd::readQuadlets(reading))
        reader.read(std::move(quadlets));
    addProxies(reading.deployment, before);
}

} // namespace halab::deploy
