// The parts of SystemdPlatform that list the steps of the rollout, and those of the undo.

#include "base/append_unique.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "lint/sockets.h"
#include "pairing/rollout/common_steps.h"
#include "pairing/systemd/systemd_platform.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using UnitVerb = action::ControlUnits::Verb;

std::string installedUnitPath(const ServerUnit& unit) { return "/etc/systemd/system/" + unit.key.name + ".service"; }

bool bindsMachineAddress(const PairMember& member)
{
    return !member.machineAddress.empty() &&
        std::ranges::contains(lint::listSockets(*member.server), member.machineAddress, &lint::ServerSocket::host);
}

} // namespace

std::map<std::string, std::string> SystemdPlatform::listInstalledPaths() const
{
    std::map<std::string, std::string> out;
    for (const PairMember& member : draft().members()) {
        if (member.isOnSecondMachine)
            continue;
        const ServerUnit unit = unitOf(member);
        for (const auto& [file, path] : unit.installedPaths(unit.key.name))
            out[file] = "/etc/" + path;
        for (const deploy::ServerFile& file : member->files)
            if (member->kind == ServerKind::Prometheus)
                out.try_emplace(file.document.location.file, unit.resolve(file.path));
        if (const deploy::ServerFile* main = deploy::configurationFile(*member.server))
            out[main->document.location.file] = unit.resolve(main->path);
    }
    std::erase_if(out, [&](const auto& entry) {
        return !draft().result().files.contains(entry.first) || isInFolder(m_secondFolder, entry.first) ||
            deploy::hasPairFileName(entry.first);
    });
    return out;
}

std::optional<action::ControlUnits> SystemdPlatform::chooseRestart(const PairMember& member) const
{
    const ServerUnit unit = unitOf(member);
    const auto isChanged = [&](const std::string& file) { return draft().result().files.contains(file); };
    if (std::ranges::any_of(unit.installedPaths({}), isChanged, &std::pair<const std::string, std::string>::first))
        return action::ControlUnits{UnitVerb::Restart, {unit.key.name}};
    if (std::ranges::any_of(member->files, [&](const auto& file) { return isChanged(file.document.location.file); }))
        return action::ControlUnits{acceptsSignal(member) ? UnitVerb::Reload : UnitVerb::Restart, {unit.key.name}};
    return std::nullopt;
}

RolloutStep SystemdPlatform::makePreparingStep() const
{
    action::InstallPackages packages;
    std::map<std::string, action::Words> groupsByUser;
    for (const PairMember& member : draft().members()) {
        if (!member.isNew)
            continue;
        const ServerUnit unit = unitOf(member);
        if (unit.isPackaged())
            packages.names.push_back(unit.key.name);
        if (unit.isOn("DynamicUser") || (unit.isPackaged() && unit.setting("User").empty()))
            continue;
        action::Words& groups = groupsByUser[unit.user()];
        for (const char* key : {"Group", "SupplementaryGroups"})
            for (const std::string& group : unit.listWords(key))
                if (group != "root")
                    appendUnique(groups, group);
    }
    RolloutStep out{.text = I18n::tr("Prepare the second machine."), .machine = draft().options().machines.back()};
    if (!packages.names.empty())
        out.actions.emplace_back(packages);
    for (const auto& [user, groups] : groupsByUser)
        if (!user.empty() || !groups.empty())
            out.actions.emplace_back(action::MakeAccount{user, groups});
    return out;
}

std::vector<RolloutStep> SystemdPlatform::listStartSteps()
{
    if (draft().hasSecondMachine()) {
        auto out = listReachabilitySteps(*this);
        if (draft().addsMachine()) {
            out.insert(out.begin(), makePreparingStep());
            out.push_back(makeScriptStartStep(describeSync()));
        }
        return out;
    }
    RolloutStep start{.text = I18n::tr("Start the new servers."), .startsServers = true};
    for (const PairMember& member : draft().members())
        if (member.isNew)
            start.actions.emplace_back(action::ControlUnits{UnitVerb::Start, {unitOf(member).key.name}});
    return {start};
}

std::vector<RolloutStep> SystemdPlatform::describeRollout()
{
    RolloutStep folders = makeDataFolderStep();
    RolloutStep install{
        .text = I18n::tr("Install the changed files, and let Alertmanager use them. The commands replace the installed "
                         "files, so first check that those match your files from before the patch.")};
    for (const PairMember& member : draft().members()) {
        if (!member.isNew || member.isOnSecondMachine)
            continue;
        const PairMember first = draft().first(member->kind);
        const ServerUnit unit = unitOf(member);
        const ServerUnit firstUnit = unitOf(first);
        folders.actions.emplace_back(action::MakeDataFolder{unit.dataFolderOf(member), firstUnit.dataFolderOf(first)});
        if (unit.isPackaged())
            install.actions.emplace_back(action::CopyPackagedUnit{firstUnit.key.name, installedUnitPath(unit)});
    }
    for (const auto& [file, path] : listInstalledPaths())
        if (file != path)
            install.actions.emplace_back(action::InstallFile{.source = file,
                .path = path,
                .isNew = !draft().original().files.contains(file),
                .isCopy = draft().result().originalsOfCopies.contains(file)});
    install.actions.emplace_back(action::ControlUnits{UnitVerb::ReadUnitFiles});
    RolloutStep reload{.text = I18n::tr("Reload Prometheus.")};
    for (const PairMember& member : draft().members()) {
        const auto restart = member.isNew || member.isOnSecondMachine ? std::nullopt : chooseRestart(member);
        if (!restart)
            continue;
        (member->kind == ServerKind::Alertmanager ? install : reload).actions.emplace_back(*restart);
        if (member->kind == ServerKind::Prometheus && restart->verb == UnitVerb::Restart)
            reload.text = describeWait(draft());
    }
    std::vector<RolloutStep> out{folders};
    if (draft().addsMachine() && std::ranges::any_of(draft().members(), bindsMachineAddress))
        std::ranges::move(listLateAddressSteps(draft()), std::back_inserter(out));
    out.push_back(install);
    std::ranges::move(listStartSteps(), std::back_inserter(out));
    out.push_back(reload);
    std::erase_if(out, [](const RolloutStep& step) { return step.actions.empty(); });
    return out;
}

std::vector<RolloutStep> SystemdPlatform::describeUndo()
{
    RolloutStep restore{.text = describeReturn()};
    RolloutStep stop{.text = describeRemoval()};
    auto installed = listInstalledPaths();
    for (const PairMember& member : draft().members()) {
        if (!member.isNew || member.isOnSecondMachine)
            continue;
        const ServerUnit unit = unitOf(member);
        action::RemoveFiles unitFiles;
        for (const auto& entry : unit.installedPaths(unit.key.name))
            if (const auto path = installed.extract(entry.first))
                unitFiles.paths.push_back(path.mapped());
        if (unit.isPackaged())
            unitFiles.paths.push_back(installedUnitPath(unit));
        stop.actions.emplace_back(action::ControlUnits{UnitVerb::Stop, {unit.key.name}});
        stop.actions.emplace_back(std::move(unitFiles));
    }
    if (!stop.actions.empty())
        stop.actions.emplace_back(action::ControlUnits{UnitVerb::ReadUnitFiles});
    for (const auto& [file, path] : installed)
        if (!draft().original().files.contains(file))
            restore.actions.emplace_back(action::RemoveFiles{{path}});
        else if (file != path)
            restore.actions.emplace_back(action::InstallFile{file, path});
    restore.actions.emplace_back(action::ControlUnits{UnitVerb::ReadUnitFiles});
    if (const auto restart = chooseRestart(draft().first(ServerKind::Prometheus)))
        restore.actions.emplace_back(*restart);
    std::vector<RolloutStep> out{restore, draft().hasSecondMachine() ? makeScriptRemoveStep(draft()) : stop};
    if (const auto restart = chooseRestart(draft().first(ServerKind::Alertmanager)))
        out.push_back({.text = I18n::tr("Restart what has changed."), .actions = {*restart}});
    if (draft().hasSecondMachine())
        out.push_back(makeLateAddressUndoStep());
    std::erase_if(out, [](const RolloutStep& step) { return step.actions.empty(); });
    return out;
}

} // namespace halab::pairing
