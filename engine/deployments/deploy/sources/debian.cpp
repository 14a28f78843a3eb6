// Reads servers installed as packages or systemd services from /etc/default files, units and drop-ins. The input may
// hold several machines, each as a folder with the content of its /etc.

#include "base/append_unique.h"
#include "base/i18n.h"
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

using systemd::DebianPackage;
using systemd::UnitFiles;
using systemd::UnitKey;

/// The entries of a hosts file: each address with its host names.
using HostsEntries = std::vector<std::pair<std::string, std::vector<std::string>>>;

HostsEntries readHosts(std::string_view text)
{
    HostsEntries out;
    for (std::string line : splitAt(text, '\n')) {
        std::ranges::replace_if(
            line, [](char c) { return c == '\t' || c == '\r'; }, ' ');
        auto words = splitAt(line.substr(0, line.find('#')), ' ');
        std::erase(words, "");
        const bool hasAddress =
            words.size() > 1 && words.front().find_first_not_of("0123456789abcdef.:") == std::string::npos;
        if (hasAddress)
            out.emplace_back(words.front(), std::vector(words.begin() + 1, words.end()));
    }
    return out;
}

/// The input folder that the `configurationFolderComment` of a unit's file names, by that file.
using DeclaredFolders = std::map<std::string, std::string>;

DeclaredFolders findDeclaredFolders(const DeploymentInput& input, const std::map<UnitKey, UnitFiles>& units)
{
    DeclaredFolders out;
    for (const auto& [key, files] : units)
        for (const std::string& file :
            {files.defaultsFile, files.unitFile, files.dropIns.empty() ? "" : files.dropIns.front()})
            for (const std::string& line : splitAt(file.empty() ? "" : input.files.at(file), '\n'))
                if (line.starts_with(systemd::configurationFolderComment))
                    out[file] =
                        resolvePath(folderOf(file), trimSpace(line.substr(systemd::configurationFolderComment.size())));
    return out;
}

/// Adds the server that one systemd unit starts to the deployment.
class UnitReader {
public:
    UnitReader(DeploymentInput& input, const UnitKey& key, const UnitFiles& files, const DeclaredFolders& declared)
        : m_input(input)
        , m_key(key)
        , m_files(files)
        , m_declaredFolders(declared)
    {
        const bool isRoot = key.etcFolder == "/etc" || key.etcFolder == "-" || key.etcFolder.empty();
        m_machineFolder = isRoot ? stripGenericFolders(key.folder) : folderOf(key.etcFolder);
    }

    void read()
    {
        systemd::ServiceUnit unit;
        loadUnitFile(m_files.unitFile, unit);
        for (const auto& file : m_files.dropIns)
            loadUnitFile(file, unit);
        const DebianPackage* package = systemd::packageOf(m_key.name);
        const bool usesPackagedUnit = package != nullptr && m_files.unitFile.empty();
        if (usesPackagedUnit) {
            unit.environmentFiles.insert(
                unit.environmentFiles.begin(), SourceValue{.value = "/etc/default/" + m_key.name, .location = {}});
            if (unit.command.value.empty())
                unit.command = {.value = std::string(package->program) + " $ARGS", .location = primaryLocation()};
        }
        const bool runsPackage = package != nullptr && unit.command.value.starts_with(package->program);
        loadEnvironment(unit);
        auto words = systemd::expandExecLine(unit.command, m_environment, m_isEnvironmentKnown);
        for (SourceValue& word : words) // systemd expands the instance and host name
            for (const auto* specifier : {"%i", "%I", "%H"})
                word.known = word.known && !word.value.contains(specifier);
        if (m_key.etcFolder == "-" || m_key.name.ends_with('@'))
            m_gaps.push_back({.reason = Gap::Reason::Assumed,
                .aspect = ServerAspect::Replicas,
                .location = primaryLocation(),
                .text = I18n::tr("The files do not say how often this unit runs. HA Lab assumes once.")});
        if (auto run = readDockerRun(m_input, words, folderOf(m_files.unitFile)))
            addContainer(std::move(*run));
        else if (const ServerKind kind = detectServerKind({}, words); kind != ServerKind::Other)
            addServer(kind, words, usesPackagedUnit || runsPackage ? package : nullptr, unit.platform);
    }

private:
    /// Returns the file to report for this unit: its /etc/default file, else the unit file, else the first drop-in.
    SourceLocation primaryLocation() const
    {
        const bool hasVariables = !m_files.defaultsFile.empty();
        return {.file = hasVariables       ? m_files.defaultsFile
                : m_files.unitFile.empty() ? m_files.dropIns.front()
                                           : m_files.unitFile};
    }

    void loadUnitFile(const std::string& file, systemd::ServiceUnit& unit)
    {
        if (file.empty())
            return;
        m_input.usedFiles.insert(file);
        systemd::readUnit(m_input.files.at(file), file, unit);
    }

    /// Maps a path on the machine to an input path: "/etc/default/prometheus" to "machine-1/etc/default/prometheus".
    /// Returns an empty string if there is no mapping.
    std::string toInputPath(std::string_view path) const
    {
        if (m_key.etcFolder == "-")
            return {};
        if (const auto inEtc = relativeToFolder("/etc", path); !inEtc.empty())
            return resolvePath(m_key.etcFolder, inEtc);
        const bool hasRoot = m_key.etcFolder == "etc" || m_key.etcFolder.ends_with("/etc");
        return hasRoot ? resolvePath(folderOf(m_key.etcFolder), path.substr(1)) : std::string();
    }

    void loadEnvironment(const systemd::ServiceUnit& unit)
    {
        for (const SourceValue& line : unit.environment)
            for (const SourceValue& word : shell::splitWords(line))
                for (auto& [name, value] : systemd::readEnvironment(word.value, word.location.file)) {
                    value.text.location = word.location;
                    m_environment[name] = value;
                }
        for (const SourceValue& entry : unit.environmentFiles) {
            const bool mayBeMissing = entry.value.starts_with('-');
            const auto name = toInputPath(std::string_view(entry.value).substr(mayBeMissing ? 1 : 0));
            const auto found = m_input.files.find(name);
            if (found == m_input.files.end()) {
                m_isEnvironmentKnown = false;
                m_gaps.push_back(missingEnvFileGap({.value = entry.value.substr(mayBeMissing ? 1 : 0),
                    .location = entry.location.file.empty() ? primaryLocation() : entry.location}));
                continue;
            }
            m_input.usedFiles.insert(name);
            for (auto& [variable, value] : systemd::readEnvironment(found->second, name))
                m_environment[variable] = std::move(value);
        }
    }

    /// Rewrites the sources of bind mounts to input paths if the input contains them.
    void resolveMounts(std::vector<ContainerVolume>& volumes) const
    {
        for (ContainerVolume& volume : volumes) {
            if (volume.type != ContainerVolume::Type::Bind || !volume.source.value.starts_with('/'))
                continue;
            if (const auto name = toInputPath(volume.source.value); hasInputPath(m_input, name))
                volume.source.value = name;
        }
    }

    std::string machineName() const
    {
        return m_machineFolder.empty() ? "this machine" : std::string(fileNameOf(m_machineFolder));
    }
    std::string site() const { return "machines of " + (m_machineFolder.empty() ? "." : folderOf(m_machineFolder)); }

    void addContainer(DockerRun run)
    {
        DockerContainer& container = run.container;
        container.machine = machineName();
        container.site = site();
        if (container.name.empty())
            container.name = m_key.name;
        container.location = primaryLocation();
        container.gaps.append_range(m_gaps);
        resolveMounts(container.volumes);
        const bool needsPublishedPorts = run.networks.empty() || run.networks.front() == "bridge";
        // peers need the host's address
        container.detectsOwnAddress = needsPublishedPorts ? Tristate::No : Tristate::Unknown;
        container.needsPublishedPorts = needsPublishedPorts;
        container.mayHaveSidecars = !needsPublishedPorts;
        DeployedServer server = makeServer(m_input, container);
        if (needsPublishedPorts && server.kind == ServerKind::Alertmanager)
            server.gossipIngressPorts = findGossipPorts(server);
        assignNames(server);
        m_input.deployment.servers.push_back(std::move(server));
    }

    void addServer(ServerKind kind, const std::vector<SourceValue>& words, const DebianPackage* package,
        const PlatformSettings& platform)
    {
        DeployedServer server;
        server.kind = kind;
        server.platform = platform;
        server.name = m_key.name;
        server.location = primaryLocation();
        server.gaps = m_gaps;
        server.flags = readFlags(words);
        server.areFlagsKnown = areAllFlagsKnown(words);
        server.isMainProcess = beginsWithServer(words);
        for (const auto& [name, value] : m_environment)
            server.environment[name] = value.text;
        server.isEnvironmentKnown = m_isEnvironmentKnown;
        server.machine = machineName();
        server.setPlacementFromFiles();
        server.site = site();
        server.areFilesKnown = false;
        addFiles(server);
        const DebianPackage* defaults =
            systemd::packageOf(kind == ServerKind::Prometheus ? "prometheus" : "prometheus-alertmanager");
        const SourceValue* data = server.flag(defaults->dataFlag);
        if (data != nullptr || package != nullptr) {
            server.storage.path = data == nullptr ? std::string(defaults->dataPath) : data->value;
            server.storage.location = data == nullptr ? server.location : data->location;
            if (data == nullptr || data->known)
                server.storage.identity =
                    server.site + "|" + server.machine + "|folder " + normalizePath(server.storage.path);
        }
        server.storage.outlivesServer = Tristate::Yes;
        assignNames(server);
        m_input.deployment.servers.push_back(std::move(server));
    }

    /// Guesses which input file is installed at `path` on the machine. Returns an empty string if no file fits. Used
    /// for units that are not inside a copy of /etc. Their files are often in the same or a sibling folder:
    /// "prometheus/prometheus.yml" for "systemd/prometheus.service".
    std::string findNearbyCopy(std::string_view path) const
    {
        for (std::string folder = m_key.folder;; folder = folderOf(folder)) {
            for (auto rest = path; !rest.empty(); rest.remove_prefix(std::min(rest.find('/'), rest.size() - 1) + 1))
                if (auto name = resolvePath(folder, rest); m_input.files.contains(name))
                    return name;
            if (folder.empty() || folder == "/")
                break;
        }
        // It may also be the only such file in a folder such as "configs/prometheus", or the only one at all.
        for (const std::string& ending :
            {resolvePath(fileNameOf(folderOf(path)), fileNameOf(path)), std::string(fileNameOf(path))}) {
            std::vector<std::string> found;
            for (const auto& [name, text] : m_input.files)
                if (name.ends_with("/" + ending) && !isSamplePath(m_input.files, name))
                    found.push_back(name);
            if (found.size() == 1)
                return found.front();
        }
        return {};
    }

    /// Adds the configuration file and everything else in its folder to `server`.
    void addFiles(DeployedServer& server)
    {
        const SourceValue* configFlag = server.flag("config.file");
        const bool isPrometheus = server.kind == ServerKind::Prometheus;
        const std::string defaultPath =
            isPrometheus ? "/etc/prometheus/prometheus.yml" : "/etc/prometheus/alertmanager.yml";
        const std::string path = configFlag == nullptr ? defaultPath : configFlag->value;
        const auto declared = m_declaredFolders.find(primaryLocation().file);
        std::string file = declared == m_declaredFolders.end() ? "" : resolvePath(declared->second, fileNameOf(path));
        if (!m_input.files.contains(file))
            file = m_key.etcFolder == "-" ? findNearbyCopy(path) : toInputPath(path);
        if (!m_input.files.contains(file))
            return;
        const std::string folder = folderOf(file);
        // `halab pair` declares the folder in the second unit. That says how both units of the pair run.
        if (std::ranges::contains(m_declaredFolders, folder, &DeclaredFolders::value_type::second))
            std::erase_if(server.gaps, [](const Gap& gap) { return gap.aspect == ServerAspect::Replicas; });
        else if (m_key.etcFolder == "-")
            server.gaps.push_back(
                assumedCopyGap(path, file, configFlag == nullptr ? server.location : configFlag->location));
        if (configFlag == nullptr)
            server.flags.push_back({.name = "config.file",
                .value = {.value = path, .location = server.location, .originIfKnown = ValueOrigin::Default}});
        for (auto it = m_input.files.lower_bound(folder); it != m_input.files.end(); ++it) {
            if (!it->first.starts_with(folder))
                break;
            if (const auto name = relativeToFolder(folder, it->first); !name.empty()) {
                m_input.usedFiles.insert(it->first);
                server.files.push_back({.path = resolvePath(folderOf(path), name),
                    .document = documentOf(m_input, it->first),
                    .mountLocation = {}});
            }
        }
    }

    /// Sets the server's name and host names from its listen and advertise addresses, and from hosts files in the
    /// enclosing folders.
    void assignNames(DeployedServer& server)
    {
        std::vector<std::string> addresses;
        for (const std::string_view flag :
            {"web.listen-address", "cluster.listen-address", "cluster.advertise-address"})
            for (const SourceValue* value : server.flagsNamed(flag)) {
                const auto address = value->value.substr(0, value->value.rfind(':'));
                if (!address.empty() && address != "0.0.0.0" && address != "[::]" && value->known)
                    addresses.push_back(address);
            }
        std::ranges::sort(addresses);
        addresses.erase(std::ranges::unique(addresses).begin(), addresses.end());
        server.names = addresses;
        server.areNamesKnown = false;
        for (std::string folder = m_key.etcFolder == "-" ? m_key.folder : m_key.etcFolder;; folder = folderOf(folder)) {
            const auto found = m_input.files.find(resolvePath(folder, "hosts"));
            if (found != m_input.files.end())
                for (const auto& [address, names] : readHosts(found->second))
                    if (std::ranges::contains(addresses, address)) {
                        server.names.append_range(names);
                        for (const std::string& name : names)
                            server.addressByName.emplace(name, address);
                        server.areNamesKnown = true;
                    }
            if (folder.empty() || folder == "/")
                break;
        }
        if (!server.areNamesKnown)
            server.gaps.push_back({.reason = Gap::Reason::Unknown,
                .location = server.location,
                .text = I18n::tr("No hosts file says by which names others reach it.")});
        const std::string_view kind = server.kind == ServerKind::Prometheus ? "prometheus" : "alertmanager";
        const auto preferredName =
            std::ranges::find_if(server.names, [&](const std::string& name) { return name.starts_with(kind); });
        server.name = preferredName == server.names.end() ? std::string(kind) : *preferredName;
        if (preferredName == server.names.end())
            server.qualifyName(" on " + server.machine);
    }

    DeploymentInput& m_input;
    const UnitKey& m_key;
    const UnitFiles& m_files;
    const DeclaredFolders& m_declaredFolders;
    std::string m_machineFolder; ///< The input folder that represents the machine.
    systemd::UnitEnvironment m_environment;
    bool m_isEnvironmentKnown = true;
    std::vector<Gap> m_gaps;
};

/// Gives each server the addresses and host names of all other servers on its machine.
void shareMachineNames(std::span<DeployedServer> servers)
{
    struct MachineNames {
        std::set<std::string> names;
        std::map<std::string, std::string> addresses;
    };
    std::map<std::pair<std::string, std::string>, MachineNames> machines; // by site and machine
    for (const DeployedServer& server : servers) {
        MachineNames& machine = machines[{server.site, server.machine}];
        machine.names.insert(server.names.begin(), server.names.end());
        machine.addresses.insert(server.addressByName.begin(), server.addressByName.end());
    }
    for (DeployedServer& server : servers) {
        const MachineNames& machine = machines[{server.site, server.machine}];
        for (const std::string& name : machine.names)
            appendUnique(server.names, name);
        server.addressByName = machine.addresses;
        if (server.needsPublishedPorts)
            server.machineNames = machine.names;
    }
}

} // namespace

void readDebian(DeploymentInput& input)
{
    auto& servers = input.deployment.servers;
    const auto firstNew = servers.size();
    const auto units = systemd::findUnits(input);
    const DeclaredFolders declared = findDeclaredFolders(input, units);
    for (const auto& [key, files] : units)
        UnitReader(input, key, files, declared).read();
    shareMachineNames(std::span(servers).subspan(firstNew));
}

} // namespace halab::deploy
