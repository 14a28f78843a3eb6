// The parts of SystemdPlatform that list the commands for the rollout.

#include "base/shell_quote.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "pairing/systemd_platform.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// Adds the absolute paths of the rules, templates, targets and secrets that a configuration names.
void collectNamedPaths(const yaml::Node& node, std::string_view key, std::set<std::string>& out)
{
    for (const yaml::Node& item : node.items)
        collectNamedPaths(item, key, out);
    for (const yaml::Member& member : node.members)
        collectNamedPaths(member.value, member.key.scalar, out);
    if (node.scalar.starts_with('/') && (key.ends_with("files") || key.ends_with("_file") || key == "templates"))
        out.insert(node.scalar.find('*') == std::string::npos ? node.scalar
                                                              : folderOf(node.scalar.substr(0, node.scalar.find('*'))));
}

/// Returns the files and folders of its machine that the server reads.
std::set<std::string> listNeededPaths(const SystemdPlatform::Unit& unit, const PairMember& member)
{
    const deploy::ServerFile* main = deploy::configurationFile(*member.server);
    if (main == nullptr || !main->document.root)
        return {};
    const std::string own = folderOf(main->path) == "/etc" ? main->path : folderOf(main->path);
    std::set<std::string> out{own};
    collectNamedPaths(*main->document.root, {}, out);
    if (const deploy::SourceValue* web = member->flag("web.config.file"))
        out.insert(web->value);
    if (const std::string variables = unit.setting("EnvironmentFile"); variables.starts_with('/'))
        out.insert(variables);
    std::erase_if(
        out, [&](const std::string& path) { return path.starts_with(own + "/") || path == "/etc" || path == "/"; });
    return out;
}

/// Returns the command that creates the server's data folder.
std::string formatDataCommand(const SystemdPlatform::Unit& unit, const PairMember& member)
{
    const std::string user = unit.setting("User"),
                      owner = !user.empty() ? user
        : unit.isPackaged()                 ? "prometheus"
                                            : "root";
    return "sudo install -d -o " + quotedForShell(owner) + " " + quotedForShell(member->storage.path);
}

} // namespace

std::vector<std::string> SystemdPlatform::listInstallCommands() const
{
    std::map<std::string, std::string> paths;
    std::vector<std::string> out;
    for (const PairMember& member : draft().members()) {
        if (member.isNew && draft().addsMachine())
            continue;
        const Unit unit = unitOf(member);
        for (const auto& [file, path] : unit.installedPaths(unit.key.name))
            paths[file] = "/etc/" + path;
        for (const deploy::ServerFile& file : member->files)
            if (member->kind == ServerKind::Prometheus || &file == deploy::configurationFile(*member.server))
                paths.try_emplace(file.document.location.file, file.path);
        if (const deploy::ServerFile* main = deploy::configurationFile(*member.server))
            paths[main->document.location.file] = main->path;
        if (member.isNew && unit.isPackaged())
            out.push_back("sudo cp /lib/systemd/system/" +
                quotedForShell(unitOf(draft().first(member->kind)).key.name) + ".service /etc/systemd/system/" +
                quotedForShell(unit.key.name) + ".service");
    }
    for (const auto& [file, path] : paths)
        if (draft().result().files.contains(file) && file != path) // cp keeps the owner and the mode of the old file
            out.push_back((draft().original().files.contains(file) ? "sudo cp " : "sudo install -Dm644 ") +
                quotedForShell(file) + " " + quotedForShell(path));
    out.emplace_back("sudo systemctl daemon-reload");
    return out;
}

std::vector<RolloutStep> SystemdPlatform::describeSecondMachine() const
{
    const std::string& second = draft().options().machines.back();
    std::set<std::string> copied, packages, units, users;
    std::vector<std::string> folders, commands;
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager}) {
        const PairMember member = draft().members(kind).back();
        const Unit unit = unitOf(member);
        const std::string command = unit.setting("ExecStart"), user = unit.setting("User");
        units.insert(unit.key.name);
        copied.merge(listNeededPaths(unit, member));
        if (unit.isPackaged())
            packages.insert(unit.key.name);
        else
            copied.insert(command.substr(0, command.find_first_of(" \t\\")));
        if (!user.empty())
            users.insert(user);
        if (member->storage.path.starts_with('/') &&
            (!unit.isPackaged() || member->storage.location != member->location))
            folders.push_back(formatDataCommand(unit, member));
    }
    const std::string packageList = joined(packages, " ");
    if (!packages.empty()) // They must not start with Debian's example configuration.
        commands = {"sudo systemctl mask --runtime " + packageList, "sudo apt update",
            "sudo apt install --no-install-recommends ca-certificates " + packageList,
            "sudo systemctl unmask --runtime " + packageList};
    for (const std::string& user : users)
        commands.push_back(
            "id " + quotedForShell(user) + " || sudo useradd --system --user-group " + quotedForShell(user));
    commands.insert(commands.end(), folders.begin(), folders.end());
    const RolloutStep prepare{.text = I18n::tr("Prepare the second machine."), .commands = commands, .machine = second};
    const RolloutStep copy{.text = I18n::tr("Copy the files. Do that again after each later change."),
        .commands = {
            "sudo tar -chP " + joined(copied, " ", quotedForShell) + " | ssh " + second + " 'umask 077; cat >pair.tar'",
            "scp -r " + quotedForShell(m_secondFolder) + " " + formatRemotePath(second, "")}};
    const RolloutStep start{.text = I18n::tr("Start the new servers."),
        .commands = {"sudo tar -xPf pair.tar && rm pair.tar",
            "sudo cp -r " + std::string(fileNameOf(m_secondFolder)) + "/etc /", "sudo systemctl daemon-reload",
            "sudo systemctl enable --now " + joined(units, " ", quotedForShell)},
        .machine = second};
    return {prepare, makeReachabilityStep(), copy, start};
}

std::vector<RolloutStep> SystemdPlatform::describeRollout()
{
    RolloutStep install{
        .text = I18n::tr("Install the changed files, and restart Alertmanager."), .commands = listInstallCommands()};
    RolloutStep start{.text = I18n::tr("Start the new servers.")}, reload{.text = I18n::tr("Reload Prometheus.")},
        restart = makeWaitingStep();
    for (const PairMember& member : draft().members()) {
        const Unit unit = unitOf(member);
        const std::string name = quotedForShell(unit.key.name);
        const auto isChanged = [&](const auto& entry) { return draft().result().files.contains(entry.first); };
        if (member.isNew) {
            start.commands.push_back(formatDataCommand(unit, member));
            start.commands.push_back("sudo systemctl enable --now " + name);
        } else if (member->kind == ServerKind::Alertmanager) {
            install.commands.push_back("sudo systemctl restart " + name);
        } else if (std::ranges::any_of(unit.installedPaths({}), isChanged)) {
            restart.commands.push_back("sudo systemctl restart " + name);
        } else {
            reload.commands.push_back("sudo systemctl kill --signal=HUP " + name);
        }
    }
    auto out = draft().addsMachine() ? describeSecondMachine() : std::vector{start};
    out.insert(out.begin() + (draft().addsMachine() ? 1 : 0), install);
    out.insert(out.end(), {reload, restart});
    std::erase_if(out, [](const RolloutStep& step) { return step.commands.empty(); });
    return out;
}

} // namespace halab::pairing
