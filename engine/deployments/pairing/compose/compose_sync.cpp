// The parts of ComposePlatform that say which paths the patched project uses, and which the second machine needs.

#include "deploy/paths.h"
#include "deploy/setups.h"
#include "export/plan.h"
#include "pairing/compose/compose_platform.h"
#include "pairing/rollout/common_steps.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

using Role = PathUse::Role;

/// Returns the folder of the machine that holds the server's data, or an empty string if that is in a volume.
std::string findDataSource(const ServicePaths& paths, const PairMember& member)
{
    const ServicePaths::Mount* mount = paths.findMount(member->storage.path);
    const deploy::ServerFile* main = deploy::configurationFile(*member.server);
    const bool holdsConfiguration = main != nullptr && paths.findMount(main->path) == mount;
    return mount == nullptr || holdsConfiguration ? paths.findSource(member->storage.path) : mount->source;
}

SyncedServer describeServer(const PairMember& member, const ServicePaths& paths)
{
    SyncedServer out = describeSyncedServer(member, member->baseName());
    for (const ServicePaths::Mount& mount : paths.mounts)
        out.mounts.push_back({mount.target, mount.source});
    out.hasFixedAddress = std::ranges::any_of(member->names, [&](const std::string& name) {
        return lint::isIpLiteral(name) && !member->machineNames.contains(name) && !lint::isLoopback(name);
    });
    return out;
}

} // namespace

const PairMember* ComposePlatform::findMemberNamed(const std::string& service) const
{
    const auto& members = draft().members();
    const auto found = std::ranges::find(members, service, [](const auto& member) { return member->baseName(); });
    return found == members.end() ? nullptr : &*found;
}

std::map<std::string, ServicePaths> ComposePlatform::readPatchedPaths(bool isSecondMachine) const
{
    auto project = m_project;
    if (isSecondMachine)
        project.files = {m_secondFile};
    return readServicePaths(draft().input().files, project);
}

std::vector<PathUse> ComposePlatform::listPathUses() const
{
    const auto services = readPatchedPaths(false);
    std::vector<PathUse> out;
    for (const auto& [name, paths] : services) {
        const PairMember* member = findMemberNamed(name);
        if (member == nullptr)
            continue;
        const std::string data = findDataSource(paths, *member);
        const bool isMounted = std::ranges::contains(paths.mounts, data, &ServicePaths::Mount::source);
        if (!data.empty())
            out.push_back({data, member->isNew && isMounted ? Role::NewData : Role::Data, name});
        for (const std::string& path : paths.listAll())
            if (path != data)
                out.push_back({path, Role::Configuration, name});
        for (const std::string& path : listReadPaths(*member))
            if (const std::string source = paths.findSource(path); !source.empty())
                out.push_back({source, Role::Configuration, name});
    }
    const std::vector<PathUse> own = out;
    const auto addUnlessNeeded = [&](const std::string& path, const std::string& user) {
        if (std::ranges::none_of(own, [&](const PathUse& use) { return isInFolder(path, use.path); }))
            out.push_back({path, Role::Foreign, user});
    };
    for (const auto& [name, paths] : services)
        if (findMemberNamed(name) == nullptr)
            for (const std::string& path : paths.listAll())
                addUnlessNeeded(path, name);
    return out;
}

Status ComposePlatform::addSyncedPaths(
    const PairMember& second, const ServicePaths& paths, const std::vector<PathUse>& uses, MachineSync& sync)
{
    using Kind = SyncedPath::Kind;
    const PairMember first = draft().first(second->kind);
    const auto readPaths = listReadPaths(second);
    const std::string data = findDataSource(paths, second);
    if (!data.empty()) {
        const std::string model = findDataSource(m_paths.at(first->baseName()), first);
        sync.paths.insert({Kind::DataFolder, data, model == data ? "" : model});
    }
    for (const ServicePaths::Mount& mount : paths.mounts) {
        if (mount.hasUnknownSource || mount.source.starts_with("../../"))
            return refuse(I18n::tr("HA Lab cannot tell where the second machine would find what %1 mounts at %2. Use a "
                                   "path below the Compose file, or set its variable in .env."),
                {first->baseName(), mount.target});
        if (mount.source.empty() || mount.source == data)
            continue;
        const auto isInMount = [&](const std::string& path) { return paths.findMount(path) == &mount; };
        const auto holdsForeignPath = [&](const PathUse& use) {
            return use.role == Role::Foreign && isInFolder(mount.source, use.path);
        };
        const bool isProjectPath = mount.source.find_first_of("/~") != 0 && !isInFolder(mount.source, ".");
        const bool isFile = draft().exists(deploy::resolvePath(m_project.folder, mount.source));
        if (std::ranges::contains(readPaths, mount.target) || (isProjectPath && isFile))
            sync.paths.insert({Kind::ServerFile, mount.source});
        else if (std::ranges::any_of(readPaths, isInMount)) // the script copies what the configuration names there
            sync.paths.insert({Kind::EmptyFolder, mount.source});
        else if (isProjectPath && std::ranges::none_of(uses, holdsForeignPath))
            sync.paths.insert({Kind::ServerFile, std::string(mount.source)});
        else if (second.isNew && !mount.source.starts_with("/etc/localtime") && mount.source != "/etc/timezone")
            draft().warn(I18n::tr("The second machine also needs %1, which is not copied."), {mount.source});
    }
    for (const std::string& path : listStartupPaths(second))
        if (const std::string source = paths.findSource(path); !source.empty())
            sync.paths.insert({Kind::ServerFile, source});
    for (const std::string& file : paths.environmentFiles) {
        const std::string name = deploy::resolvePath(m_project.folder, file);
        for (const auto& [service, other] : m_paths) {
            const bool isShared =
                std::ranges::contains(other.environmentFiles, file) || (file == ".env" && !other.variables.empty());
            if (isShared && findMemberNamed(service) == nullptr &&
                !redact::findSecretsInFiles({{name, draft().text(name)}}).empty())
                return refuseSharedSecrets(name, service, first->baseName());
        }
        sync.paths.insert({Kind::LoginFile, file});
    }
    if (!paths.buildPaths.empty() && isInFolder(paths.buildPaths.front(), "."))
        return refuse(I18n::tr("%1 is built from your whole folder, which has the files of other services. Give its "
                               "build a folder of its own."),
            {first->baseName()});
    for (const std::string& path : paths.buildPaths)
        sync.paths.insert({Kind::LoginFile, path});
    sync.buildsImage = sync.buildsImage || !paths.buildPaths.empty();
    sync.variables.insert(paths.variables.begin(), paths.variables.end());
    return {};
}

Result<MachineSync> ComposePlatform::describeSync()
{
    MachineSync out{.runtime = MachineSync::Runtime::Compose, .folder = m_project.folder};
    out.firstComposeFiles = listProjectFiles();
    out.secondComposeFile = pathFrom(m_project.folder, m_secondFile);
    out.paths.insert({SyncedPath::Kind::LoginFile, out.secondComposeFile});
    const auto uses = listPathUses();
    const std::array machines{readPatchedPaths(false), readPatchedPaths(true)};
    for (const PairMember& member : draft().members()) {
        const auto& services = machines.at(member.isOnSecondMachine ? 1 : 0);
        const auto paths = services.find(member->baseName());
        if (paths == services.end())
            return refuseToChange(member->location.file);
        out.servers.push_back(describeServer(member, paths->second));
        out.servers.back().workingFolder = deploy::resolvePath(
            "/" + exports::programName(member->kind), draft().read(placeOf(*member.server) / "working_dir").scalar);
        if (member.isOnSecondMachine)
            HALAB_TRY(addSyncedPaths(member, paths->second, uses, out));
        if (member.isNew && !member->version && paths->second.buildPaths.empty())
            draft().warn(I18n::tr("%1 names no release, so the second machine may get another one. Pin the tag."),
                {member->image});
    }
    for (const PathUse& use : uses) {
        const auto holdsIt = [&](const SyncedPath& entry) { return isInFolder(entry.path, use.path); };
        if (use.role == Role::Data || (use.role == Role::Foreign && std::ranges::any_of(out.paths, holdsIt)))
            out.excludedPaths.insert(use.path);
    }
    return out;
}

} // namespace halab::pairing
