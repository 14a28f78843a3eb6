#include "deploy/pair_discovery.h"

#include "base/regex.h"
#include "base/text.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "deploy/sources/compose/project.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/readers.h"
#include "deploy/sources/systemd/unit_files.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::deploy {

namespace {

/// How many folders above a unit are searched for the files of its pair.
constexpr int pairFolderDepthMax = 8;
/// How many entries of a folder are examined for a second server.
constexpr std::size_t pairCandidatesMax = 1000;

/// Returns the paths of those entries of `folder` whose names match `pattern`. The name of a folder ends with a slash.
std::vector<std::string> listMatchingEntries(const Disk& disk, const std::string& folder, const Regex& pattern)
{
    std::vector<std::string> out;
    for (const std::string& entry : disk.list(folder.empty() ? "." : folder))
        if (out.size() < pairCandidatesMax && pattern.matches(entry))
            out.push_back(resolvePath(folder, entry));
    return out;
}

/// Returns the text of a regular file, or an empty string if it cannot be read or is too large for a server's unit.
std::string readCandidate(const Disk& disk, const std::string& path)
{
    constexpr std::size_t bytesMax = 1024 * 1024;
    const auto real = disk.follow(path);
    return real && real->isRegular && real->bytes <= bytesMax ? disk.read(path).value_or("") : "";
}

/// Returns the address that a Compose file gives its machine, or an empty string.
std::string readOtherMachine(const std::string& file, const std::string& text)
{
    if (!text.contains(compose::otherMachineKey))
        return {};
    const SourceDocument document = makeDocument(text, {.file = file, .line = 1, .column = 1});
    return scalarOf(memberOf(document.root.get(), compose::otherMachineKey), file).value;
}

/// Returns true if `text` has `address`, and not just a longer one that starts with it.
bool mentionsAddress(const std::string& text, const std::string& address)
{
    for (auto at = text.find(address); !address.empty() && at != std::string::npos; at = text.find(address, at + 1))
        if (const char next = text.c_str()[at + address.size()]; next < '0' || next > '9')
            return true;
    return false;
}

/// Returns the Compose files beside `file` that start the other half of its pair. The first half names the address of
/// the second, which tells it from other deployments in the folder.
InputFiles collectOtherHalf(const Disk& disk, const std::string& file)
{
    static const Regex secondHalf = *Regex::compileAnchored(R"(.*machine.*\.ya?ml)");
    static const Regex anyYaml = *Regex::compileAnchored(R"([^.].*\.ya?ml)");
    const std::string text = readCandidate(disk, file), ownMachine = readOtherMachine(file, text);
    std::vector<std::string> paths;
    for (const std::string& path :
        listMatchingEntries(disk, folderOf(file), ownMachine.empty() ? secondHalf : anyYaml)) {
        const std::string other = path == file ? "" : readCandidate(disk, path);
        const auto isCompose = [](const std::string& yaml) { return ("\n" + yaml).contains("\nservices:"); };
        if (isCompose(text) && isCompose(other) &&
            (mentionsAddress(text, readOtherMachine(path, other)) || mentionsAddress(other, ownMachine)))
            paths.push_back(path);
    }
    return collectFiles(disk, paths).value_or(InputFiles());
}

/// Returns the absolute path of `folder`, or an empty string if it does not exist.
std::string findRealFolder(const Disk& disk, const std::string& folder)
{
    const auto real = disk.follow(folder.empty() ? "." : folder);
    return real ? real->path : std::string();
}

bool holdsSecondMachine(const Disk& disk, const std::string& folder)
{
    static const Regex machine = *Regex::compileAnchored(R"(machine-\d+/)"), anyFile = *Regex::compileAnchored("[^/]+");
    for (const std::string& path : listMatchingEntries(disk, folder, machine))
        for (const char* units : {"etc/default", "etc/systemd/system"})
            for (const std::string& file : listMatchingEntries(disk, resolvePath(path, units), anyFile))
                if (readCandidate(disk, file).contains(systemd::configurationFolderComment))
                    return true;
    return false;
}

/// Returns true if `folder` has a file such as "prometheus-2.service" beside "prometheus.service".
bool holdsSecondUnit(const Disk& disk, const std::string& folder)
{
    static const Regex numbered = *Regex::compileAnchored(R"(.+-2(\.service)?)");
    return std::ranges::any_of(listMatchingEntries(disk, folder, numbered),
        [&](std::string path) { return disk.exists(path.erase(path.rfind("-2"), 2)); });
}

/// Returns the folder to search for the pair of a unit in `unitFolder`, or std::nullopt if nothing indicates a pair.
std::optional<std::string> findSearchFolder(const Disk& disk, const std::string& unitFolder)
{
    std::string folder = unitFolder;
    for (int depth = 0; depth < pairFolderDepthMax && findRealFolder(disk, folder).size() > 1; ++depth) {
        if (disk.exists(resolvePath(folder, pairRecordFileName)) || holdsSecondMachine(disk, folder))
            return folder;
        folder = resolvePath(folder, "..");
    }
    if (!holdsSecondUnit(disk, unitFolder))
        return std::nullopt;
    const std::string real = findRealFolder(disk, unitFolder);
    if (real.ends_with("/systemd/system"))
        return resolvePath(unitFolder, "../..");
    const bool isGeneric = real.ends_with("/default") || stripGenericFolders(std::string(fileNameOf(real))).empty();
    return isGeneric && folderOf(real).size() > 1 ? resolvePath(unitFolder, "..") : unitFolder;
}

std::string configurationNameOf(const DeployedServer& server)
{
    const ServerFile* main = configurationFile(server);
    return main == nullptr ? std::string() : main->document.location.file;
}

/// Returns the servers on the machine of the unit `file`, and on those that share a configuration with it.
std::vector<const DeployedServer*> findServersAround(const DeploymentInput& input, const std::string& file)
{
    const auto& servers = input.deployment.servers;
    std::set<std::string> unitFiles{file}, configurations;
    for (const auto& [key, unit] : systemd::findUnits(input))
        if (unit.unitFile == file || unit.defaultsFile == file)
            unitFiles.insert({unit.unitFile, unit.defaultsFile});
    std::set<std::pair<std::string, std::string>> machines;
    for (const DeployedServer& server : servers)
        if (unitFiles.contains(server.location.file))
            machines.emplace(server.site, server.machine);
    for (const DeployedServer& server : servers)
        if (machines.contains({server.site, server.machine}) && configurationFile(server) != nullptr)
            configurations.insert(configurationNameOf(server));
    for (const DeployedServer& server : servers)
        if (configurations.contains(configurationNameOf(server)))
            machines.emplace(server.site, server.machine);
    std::vector<const DeployedServer*> out;
    for (const DeployedServer& server : servers)
        if (machines.contains({server.site, server.machine}))
            out.push_back(&server);
    return out;
}

/// Returns the input files from which `servers` were read, and the other units of their machines.
std::set<std::string> listFilesOf(const DeploymentInput& input, const std::vector<const DeployedServer*>& servers)
{
    std::set<std::string> out;
    for (const DeployedServer* server : servers) {
        out.insert(server->location.file);
        for (const ServerFile& file : server->files)
            out.insert(file.document.location.file);
        for (const auto& [name, value] : server->environment)
            out.insert(value.location.file);
    }
    const auto units = systemd::findUnits(input);
    std::set<std::pair<std::string, std::string>> unitFolders;
    for (const auto& [key, unit] : units)
        if (out.contains(unit.unitFile) || out.contains(unit.defaultsFile) ||
            std::ranges::any_of(unit.dropIns, [&](const std::string& name) { return out.contains(name); }))
            unitFolders.emplace(key.etcFolder, key.folder);
    for (const auto& [key, unit] : units)
        if (unitFolders.contains({key.etcFolder, key.folder})) {
            out.insert({unit.unitFile, unit.defaultsFile, resolvePath(key.etcFolder, "hosts")});
            out.insert(unit.dropIns.begin(), unit.dropIns.end());
        }
    return out;
}

InputFiles collectUnitPair(const Disk& disk, const std::string& file)
{
    const auto folder = findSearchFolder(disk, folderOf(file));
    auto files = folder ? collectFiles(disk, {*folder}).value_or(InputFiles()) : InputFiles();
    if (files.texts.empty())
        return {};
    // Seen from a folder above the working directory, the file has another name.
    const std::string realFile = resolvePath(findRealFolder(disk, folderOf(file)), fileNameOf(file));
    const std::string name = resolvePath(*folder, relativeToFolder(findRealFolder(disk, *folder), realFile));
    DeploymentInput input;
    input.files = files.texts;
    readDebian(input);
    const auto servers = findServersAround(input, name);
    if (std::ranges::count(servers, ServerKind::Prometheus, &DeployedServer::kind) < 2 &&
        std::ranges::count(servers, ServerKind::Alertmanager, &DeployedServer::kind) < 2)
        return {};
    auto wanted = listFilesOf(input, servers);
    for (const std::string_view saved : {pairRecordFileName, pairStepsFileName, pairScriptFileName})
        wanted.insert(resolvePath(*folder, saved));
    std::erase_if(files.texts, [&](const auto& entry) { return !wanted.contains(entry.first); });
    return files;
}

} // namespace

InputFiles collectPairFiles(const Disk& disk, const std::string& file)
{
    if (file.ends_with(".service") || systemd::packageOf(fileNameOf(file)) != nullptr)
        return collectUnitPair(disk, file);
    return file.ends_with(".yml") || file.ends_with(".yaml") ? collectOtherHalf(disk, file) : InputFiles();
}

std::string findPairFolder(const Disk& disk, const std::string& file)
{
    const std::string name = normalizePath(file);
    const InputFiles files = collectPairFiles(disk, name);
    return files.texts.empty() ? folderOf(name) : normalizePath(rootFolderOf(files.texts));
}

} // namespace halab::deploy
