// The parts of SystemdPlatform that say which paths the patched units use, and which the second machine needs.

#include "base/append_unique.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "export/plan.h"
#include "pairing/rollout/common_steps.h"
#include "pairing/systemd/systemd_platform.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using PathKind = SyncedPath::Kind;

/// Returns the index of the server's program in the words of ExecStart. A wrapper such as nice or env may precede it.
std::size_t findServerProgram(const std::vector<std::string>& words, ServerKind kind)
{
    const auto isServer = [&](const std::string& word) {
        return !word.contains('=') && fileNameOf(word).contains(exports::programName(kind));
    };
    const auto found = std::ranges::find_if(words, isServer);
    return found == words.end() ? 0 : std::size_t(found - words.begin());
}

/// Returns the promtool or amtool beside the server's program. The script falls back on the one in PATH.
std::string findTool(const ServerUnit& unit, const SyncedServer& server)
{
    const auto words = splitUnitCommand(unit.setting("ExecStart"));
    return words.empty() ? server.tool
                         : deploy::resolvePath(folderOf(words[findServerProgram(words, server.kind)]), server.tool);
}

/// Copies the server and its tools. Any other program belongs to the system, and must be on the second machine already.
void addPrograms(const ServerUnit& unit, const SyncedServer& server, MachineSync& sync)
{
    const auto add = [&](const std::string& program, bool isOurs) {
        if (isOurs && unit.isPackaged())
            return;
        if (isOurs && program.starts_with('/'))
            sync.paths.insert({PathKind::Program, program});
        else
            appendUnique(sync.requiredPrograms, program);
    };
    for (const auto& entry : unit.entries) {
        const auto words = splitUnitCommand(entry.value.value);
        if (!entry.key.starts_with("Exec") || words.empty())
            continue;
        const std::size_t index = entry.key == "ExecStart" ? findServerProgram(words, server.kind) : 0;
        const std::string_view name = fileNameOf(words[index]);
        add(words[index], entry.key == "ExecStart" || name == "promtool" || name == "amtool");
        if (index > 0)
            add(words.front(), false);
    }
    if (server.tool.starts_with('/'))
        add(server.tool, true);
}

} // namespace

std::vector<PathUse> SystemdPlatform::listForeignPaths() const
{
    std::set<std::string> ownFiles;
    for (const PairMember& member : draft().members())
        ownFiles.insert(unitOf(member).files.unitFile);
    std::vector<PathUse> out;
    for (const auto& [key, files] : deploy::systemd::findUnits(draft().input())) {
        if (files.unitFile.empty() || ownFiles.contains(files.unitFile))
            continue;
        for (const auto& entry : deploy::systemd::readEntries(draft().text(files.unitFile), files.unitFile))
            for (const std::string& word : splitUnitCommand(entry.value.value))
                if (const std::string path = word.substr(word.find('=') + 1); path.starts_with('/'))
                    out.push_back({deploy::normalizePath(path), PathUse::Role::Foreign, key.name});
    }
    return out;
}

std::vector<PathUse> SystemdPlatform::listPathUses() const
{
    std::vector<PathUse> out;
    std::set<std::string> needed;
    for (const PairMember& member : draft().members()) {
        const ServerUnit unit = unitOf(member);
        for (const auto& entry : unit.entries)
            std::ranges::move(splitUnitCommand(entry.value.value), std::inserter(needed, needed.end()));
        for (const std::string& path : listReadPaths(member))
            out.push_back({*needed.insert(unit.resolve(path)).first, PathUse::Role::Configuration, unit.key.name});
        if (!member.isOnSecondMachine)
            out.push_back({unit.dataFolderOf(member), member.isNew ? PathUse::Role::NewData : PathUse::Role::Data,
                unit.key.name});
    }
    for (PathUse& use : listForeignPaths())
        if (std::ranges::none_of(needed, [&](const std::string& path) { return isInFolder(use.path, path); }))
            out.push_back(std::move(use));
    return out;
}

Status SystemdPlatform::addSyncedPaths(const PairMember& second, MachineSync& sync) const
{
    const ServerUnit unit = unitOf(second);
    std::set<std::string> ownPaths;
    for (const auto& [file, path] : unit.installedPaths(unit.key.name)) {
        sync.paths.insert({PathKind::UnitFile, "/etc/" + path, pathFrom(sync.folder, file)});
        ownPaths.insert("/etc/" + path);
    }
    const ServerUnit firstUnit = unitOf(draft().first(second->kind));
    for (const std::string& path : unit.listWords("EnvironmentFile")) {
        if (ownPaths.contains(path))
            continue;
        const std::string file = deploy::resolvePath(firstUnit.key.etcFolder, deploy::relativeToFolder("/etc", path));
        const bool mayHaveSecret =
            !draft().exists(file) || !redact::findSecretsInFiles({{file, draft().text(file)}}).empty();
        for (const PathUse& use : listForeignPaths())
            if (use.path == path && mayHaveSecret)
                return refuseSharedSecrets(path, use.user, unit.key.name);
        sync.paths.insert({PathKind::UnitFile, path});
    }
    for (const std::string& path : listStartupPaths(second))
        sync.paths.insert({PathKind::ServerFile, unit.resolve(path)});
    if (unit.isPackaged())
        sync.packagedPaths.insert({"/etc/prometheus/", "/etc/default/" + unit.key.name});
    if (unit.isOn("DynamicUser")) // systemd makes its folders
        return {};
    if (!unit.isPackaged() || second->storage.location != second->location)
        sync.paths.insert({PathKind::DataFolder, unit.dataFolderOf(second)});
    for (const char* key : {"WorkingDirectory", "ReadWritePaths", "ReadWriteDirectories", "ReadOnlyPaths"})
        for (const std::string& folder : unit.listWords(key))
            if (folder.starts_with('/') && folder != "/" && deploy::normalizePath(folder) != unit.dataFolderOf(second))
                sync.paths.insert({PathKind::EmptyFolder, deploy::normalizePath(folder)});
    return {};
}

Result<MachineSync> SystemdPlatform::describeSync()
{
    MachineSync out{.runtime = MachineSync::Runtime::Systemd, .folder = folderOf(m_secondFolder)};
    for (const PairMember& member : draft().members()) {
        const ServerUnit unit = unitOf(member);
        SyncedServer server = describeSyncedServer(member, unit.key.name);
        for (std::string& path : server.configurations)
            path = unit.resolve(path);
        if (const deploy::ServerFile* main = deploy::configurationFile(*member.server))
            server.ownFolder = pathFrom(out.folder, folderOf(main->document.location.file));
        server.workingFolder = unit.resolve(".");
        server.user = unit.user();
        server.tool = findTool(unit, server);
        out.excludedPaths.insert(unit.dataFolderOf(member));
        if (member.isOnSecondMachine) {
            HALAB_TRY(addSyncedPaths(member, out));
            addPrograms(unit, server, out);
        }
        out.servers.push_back(std::move(server));
    }
    for (const PathUse& use : listPathUses()) {
        const auto holdsIt = [&](const SyncedPath& entry) {
            return entry.kind == PathKind::ServerFile && isInFolder(entry.path, use.path);
        };
        if (use.role == PathUse::Role::Foreign && std::ranges::any_of(out.paths, holdsIt))
            out.excludedPaths.insert(use.path);
    }
    return out;
}

} // namespace halab::pairing
