// Reads servers installed as packages or systemd services from /etc/default files, units and drop-ins. The input may
// hold several machines, each as a folder with the content of its /etc.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/docker_run.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/readers.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/systemd/unit.h"
#include "deploy/sources/systemd/unit_files.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

namespace halab::deploy {

namespace {

using systemd::Package;
using systemd::UnitFiles;
using systemd::UnitKey;

/// The entries of a hosts file: each address with its host names.
using Hosts = std::vector<std::pair<std::string, std::vector<std::string>>>;

Hosts readHosts(std::string_view text)
{
    Hosts out;
    while (!text.empty()) {
        auto line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        line = line.substr(0, line.find('#'));
        std::vector<std::string> words;
        while (!line.empty()) {
            const auto end = std::min(line.find_first_of(" \t\r"), line.size());
            if (end > 0)
                words.emplace_back(line.substr(0, end));
            line.remove_prefix(std::min(end + 1, line.size()));
        }
        const bool hasAddress =
            words.size() > 1 && words.front().find_first_not_of("0123456789abcdef.:") == std::string::npos;
        if (hasAddress)
            out.emplace_back(words.front(), std::vector(words.begin() + 1, words.end()));
    }
    return out;
}

/// Adds the server that one systemd unit starts to the deployment.
class UnitReader {
public:
    UnitReader(Reading& reading, const UnitKey& key, const UnitFiles& files)
        : m_reading(reading)
        , m_key(key)
        , m_files(files)
    {
        const bool isRoot = key.etc == "/etc" || key.etc == "-" || key.etc.empty();
        m_machine = isRoot ? namedFolder(key.folder) : folderOf(key.etc);
    }

    void read()
    {
        systemd::Unit unit;
        takeUnit(m_files.unit, unit);
        for (const auto& file : m_files.dropIns)
            takeUnit(file, unit);
        const Package* package = systemd::packageOf(m_key.name);
        const bool isPackages = package != nullptr && m_files.unit.empty();
        if (isPackages) {
            unit.environmentFiles.insert(
                unit.environmentFiles.begin(), Text{.value = "/etc/default/" + m_key.name, .place = {}});
            if (unit.command.value.empty())
                unit.command = {.value = std::string(package->program) + " $ARGS", .place = firstPlace()};
        }
        const bool runsPackage = package != nullptr && unit.command.value.starts_with(package->program);
        takeEnvironment(unit);
        auto words = systemd::readCommand(unit.command, m_environment, m_isEnvironmentKnown);
        for (Text& word : words) // systemd expands the instance and host name
            for (const auto* specifier : {"%i", "%I", "%H"})
                word.known = word.known && word.value.find(specifier) == std::string::npos;
        if (m_key.etc == "-" || m_key.name.ends_with('@'))
            m_gaps.push_back({.why = Gap::Why::Assumed,
                .aspect = Aspect::Replicas,
                .place = firstPlace(),
                .text = Words::tr("The files do not say how often this unit runs. HA Lab assumes once.")});
        if (auto run = readDockerRun(m_reading, words, folderOf(m_files.unit)))
            addContainer(std::move(*run));
        else if (const Kind kind = kindOf({}, words); kind != Kind::Other)
            addServer(kind, words, isPackages || runsPackage ? package : nullptr);
    }

private:
    /// Returns the file to report for this unit: its /etc/default file, else the unit file, else the first drop-in.
    Place firstPlace() const
    {
        const bool hasVariables = !m_files.variables.empty();
        return {.file = hasVariables   ? m_files.variables
                : m_files.unit.empty() ? m_files.dropIns.front()
                                       : m_files.unit};
    }

    void takeUnit(const std::string& file, systemd::Unit& unit)
    {
        if (file.empty())
            return;
        m_reading.used.insert(file);
        systemd::readUnit(m_reading.files.at(file), file, unit);
    }

    /// Maps a path on the machine to an input path: "/etc/default/prometheus" to "machine-1/etc/default/prometheus".
    /// Returns an empty string if there is no mapping.
    std::string here(std::string_view path) const
    {
        if (m_key.etc == "-")
            return {};
        if (const auto inEtc = below("/etc", path); !inEtc.empty())
            return pathFrom(m_key.etc, inEtc);
        const bool hasRoot = m_key.etc == "etc" || m_key.etc.ends_with("/etc");
        return hasRoot ? pathFrom(folderOf(m_key.etc), path.substr(1)) : std::string();
    }

    void takeEnvironment(const systemd::Unit& unit)
    {
        for (const Text& line : unit.environment)
            for (const Text& word : shell::splitWords(line))
                for (auto& [name, value] : systemd::readEnvironment(word.value, word.place.file)) {
                    value.text.place = word.place;
                    m_environment[name] = value;
                }
        for (const Text& written : unit.environmentFiles) {
            const bool mayBeMissing = written.value.starts_with('-');
            const auto name = here(std::string_view(written.value).substr(mayBeMissing ? 1 : 0));
            const auto found = m_reading.files.find(name);
            if (found == m_reading.files.end()) {
                m_isEnvironmentKnown = false;
                m_gaps.push_back(missingVariables({.value = written.value.substr(mayBeMissing ? 1 : 0),
                    .place = written.place.file.empty() ? firstPlace() : written.place}));
                continue;
            }
            m_reading.used.insert(name);
            for (auto& [variable, value] : systemd::readEnvironment(found->second, name))
                m_environment[variable] = std::move(value);
        }
    }

    /// Rewrites the sources of bind mounts to input paths if the input contains them.
    void findMounts(std::vector<Volume>& volumes) const
    {
        for (Volume& volume : volumes) {
            if (volume.type != Volume::Type::Folder || !volume.source.value.starts_with('/'))
                continue;
            if (const auto name = here(volume.source.value); isAtHand(m_reading, name))
                volume.source.value = name;
        }
    }

    std::string machineName() const { return m_machine.empty() ? "this machine" : std::string(fileNameOf(m_machine)); }
    std::string site() const { return "machines of " + (m_machine.empty() ? "." : folderOf(m_machine)); }

    void addContainer(DockerRun run)
    {
        Container& container = run.container;
        container.machine = machineName();
        container.site = site();
        if (container.name.empty())
            container.name = m_key.name;
        container.place = firstPlace();
        container.gaps.insert(container.gaps.end(), m_gaps.begin(), m_gaps.end());
        findMounts(container.volumes);
        const bool isBehindPorts = run.networks.empty() || run.networks.front() == "bridge";
        container.knowsItsAddress = isBehindPorts ? Answer::No : Answer::Unknown; // peers need the host's address
        Server server = makeServer(m_reading, container);
        if (isBehindPorts && server.kind == Kind::Alertmanager)
            server.gossipWays = gossipWays(server);
        nameIt(server);
        m_reading.deployment.servers.push_back(std::move(server));
    }

    void addServer(Kind kind, const std::vector<Text>& words, const Package* package)
    {
        Server server;
        server.kind = kind;
        server.name = m_key.name;
        server.place = firstPlace();
        server.gaps = m_gaps;
        server.flags = readFlags(words);
        server.areFlagsKnown = areAllKnown(words);
        for (const auto& [name, value] : m_environment)
            server.environment[name] = value.text;
        server.isEnvironmentKnown = m_isEnvironmentKnown;
        server.machine = machineName();
        server.placeAsWritten();
        server.site = site();
        server.areFilesKnown = false;
        addFiles(server);
        const Package* usual = systemd::packageOf(kind == Kind::Prometheus ? "prometheus" : "prometheus-alertmanager");
        const Text* data = server.flag(usual->dataFlag);
        if (data != nullptr || package != nullptr) {
            server.data.path = data == nullptr ? std::string(usual->data) : data->value;
            server.data.place = data == nullptr ? server.place : data->place;
            if (data == nullptr || data->known)
                server.data.identity = server.site + "|" + server.machine + "|folder " + tidyPath(server.data.path);
        }
        server.data.outlivesServer = Answer::Yes;
        nameIt(server);
        m_reading.deployment.servers.push_back(std::move(server));
    }

    /// Returns the input file that probably ends up at `path` on the machine, or an empty string. Used for standalone
    /// units, whose files are often in the same or a sibling folder: "prometheus/prometheus.yml" for
    /// "systemd/prometheus.service".
    std::string keptNearby(std::string_view path) const
    {
        for (std::string folder = m_key.folder;; folder = folderOf(folder)) {
            for (auto rest = path; !rest.empty(); rest.remove_prefix(std::min(rest.find('/'), rest.size() - 1) + 1))
                if (auto name = pathFrom(folder, rest); m_reading.files.contains(name))
                    return name;
            if (folder.empty() || folder == "/")
                return {};
        }
    }

    /// Adds the configuration file and everything else in its folder to `server`.
    void addFiles(Server& server)
    {
        const Text* given = server.flag("config.file");
        const bool isPrometheus = server.kind == Kind::Prometheus;
        const std::string usual = isPrometheus ? "/etc/prometheus/prometheus.yml" : "/etc/prometheus/alertmanager.yml";
        const std::string path = given == nullptr ? usual : given->value;
        const std::string file = m_key.etc == "-" ? keptNearby(path) : here(path);
        if (!m_reading.files.contains(file))
            return;
        const std::string folder = folderOf(file);
        if (m_key.etc == "-")
            server.gaps.push_back(assumedCopy(path, file, given == nullptr ? server.place : given->place));
        if (given == nullptr)
            server.flags.push_back(
                {.name = "config.file", .value = {.value = path, .place = server.place, .from = Origin::Default}});
        for (auto it = m_reading.files.lower_bound(folder); it != m_reading.files.end(); ++it) {
            if (!it->first.starts_with(folder))
                break;
            if (const auto name = below(folder, it->first); !name.empty()) {
                m_reading.used.insert(it->first);
                server.files.push_back({.path = pathFrom(folderOf(path), name),
                    .document = documentOf(m_reading, it->first),
                    .isMountedAlone = false,
                    .mount = {}});
            }
        }
    }

    /// Sets the server's name and host names from its listen and advertise addresses, and from hosts files in the
    /// enclosing folders.
    void nameIt(Server& server)
    {
        std::vector<std::string> addresses;
        for (const std::string_view flag :
            {"web.listen-address", "cluster.listen-address", "cluster.advertise-address"})
            for (const Text* value : server.flagsNamed(flag)) {
                const auto address = value->value.substr(0, value->value.rfind(':'));
                if (!address.empty() && address != "0.0.0.0" && address != "[::]" && value->known)
                    addresses.push_back(address);
            }
        std::ranges::sort(addresses);
        addresses.erase(std::ranges::unique(addresses).begin(), addresses.end());
        server.names = addresses;
        server.areNamesKnown = false;
        for (std::string folder = m_key.etc == "-" ? m_key.folder : m_key.etc;; folder = folderOf(folder)) {
            const auto found = m_reading.files.find(pathFrom(folder, "hosts"));
            if (found != m_reading.files.end())
                for (const auto& [address, names] : readHosts(found->second))
                    if (std::ranges::find(addresses, address) != addresses.end()) {
                        server.names.insert(server.names.end(), names.begin(), names.end());
                        server.areNamesKnown = true;
                    }
            if (folder.empty() || folder == "/")
                break;
        }
        if (!server.areNamesKnown)
            server.gaps.push_back({.why = Gap::Why::Unknown,
                .place = server.place,
                .text = Words::tr("No hosts file says by which names others reach it.")});
        const std::string_view kind = server.kind == Kind::Prometheus ? "prometheus" : "alertmanager";
        const auto own =
            std::ranges::find_if(server.names, [&](const std::string& name) { return name.starts_with(kind); });
        server.name = own == server.names.end() ? std::string(kind) + " on " + server.machine : *own;
    }

    Reading& m_reading;
    const UnitKey& m_key;
    const UnitFiles& m_files;
    std::string m_machine; ///< The input folder that represents the machine.
    systemd::Environment m_environment;
    bool m_isEnvironmentKnown = true;
    std::vector<Gap> m_gaps;
};

/// Gives each server the addresses and host names of all other servers on its machine.
void shareNames(std::span<Server> servers)
{
    std::map<std::pair<std::string, std::string>, std::set<std::string>> names; // by site and machine
    for (const Server& one : servers)
        names[{one.site, one.machine}].insert(one.names.begin(), one.names.end());
    for (Server& one : servers)
        for (const std::string& name : names[{one.site, one.machine}])
            if (std::ranges::find(one.names, name) == one.names.end())
                one.names.push_back(name);
}

} // namespace

void readDebian(Reading& reading)
{
    auto& servers = reading.deployment.servers;
    const auto before = servers.size();
    for (const auto& [key, files] : systemd::findUnits(reading))
        UnitReader(reading, key, files).read();
    shareNames(std::span(servers).subspan(before));
}

} // namespace halab::deploy
