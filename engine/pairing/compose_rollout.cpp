// The parts of ComposePlatform that list the commands for the rollout.

#include "base/ranges.h"
#include "base/shell_quote.h"
#include "deploy/paths.h"
#include "lint/sockets.h"
#include "pairing/compose_platform.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::pairing {

std::string ComposePlatform::relativePath(const std::string& path) const
{
    const std::string_view inside = deploy::relativeToFolder(m_project.folder, path);
    return path == m_project.folder ? "." : inside.empty() ? path : std::string(inside);
}

std::string ComposePlatform::formatComposeCommand() const
{
    std::vector<std::string> files;
    for (const std::string& file : m_project.files)
        if (!containsValue(m_project.assumedFiles, file) || draft().result().files.contains(file))
            files.push_back(relativePath(file));
    std::string out = "docker compose";
    if (files.size() > 1 || !(files.front().starts_with("compose.y") || files.front().starts_with("docker-compose.y")))
        for (const std::string& file : files)
            out += " -f " + quotedForShell(file);
    return out;
}

std::string ComposePlatform::formatRestartCommand(const PairMember& member, const std::string& start) const
{
    const std::string name = quotedForShell(member->baseName()), &file = member->location.file;
    const auto definitionIn = [&](const deploy::DeploymentInput& input) {
        const auto root = yaml::load(input.files.at(file), file, yaml::Dialect::GoV3).value_or(yaml::Node());
        const yaml::Node* node = yaml::memberOf(root.find("services"), member->baseName());
        return node == nullptr || node->find("build") != nullptr || node->find("configs") != nullptr
            ? std::string()
            : yaml::canonicalYaml(*node);
    };
    // Unlike a reload, both see a replaced file that is mounted alone.
    if (const std::string old = definitionIn(draft().original());
        !old.empty() && old == definitionIn(draft().input()) && m_project.files.size() == 1)
        return formatComposeCommand() + " restart " + name;
    if (losesDataInRestart(member))
        draft().warn(I18n::tr("%1 has no volume for its data, so its restart loses them."), {name});
    return start + "--force-recreate " + name;
}

std::vector<RolloutStep> ComposePlatform::describeSecondMachine(const std::string& start) const
{
    const std::string& second = draft().options().machines.back();
    std::vector<std::string> copied, outside;
    for (const std::string& path : m_copiedPaths) {
        const std::string relative = relativePath(path);
        const bool isInside = (m_project.folder.empty() || relative != path) && relative.find_first_of("/~$") != 0 &&
            !relative.starts_with("..");
        if ((path.empty() || !m_copiedPaths.contains(folderOf(path))) &&
            (fileNameOf(path) != ".env" || draft().exists(path)))
            (isInside ? copied : outside).push_back(relative);
    }
    if (!m_redirected.empty())
        draft().warn(
            I18n::tr("Both machines now reach %1 at %2. A firewall must also allow that from Docker's own networks."),
            {joined(m_redirected), draft().options().machines.front()});
    if (!outside.empty())
        draft().warn(
            I18n::tr("The second machine also needs these, which the commands do not copy: %1."), {joined(outside)});
    RolloutStep startStep{.text = I18n::tr("Start the new servers."), .commands = {"cd pair"}, .machine = second};
    for (const auto& [folder, first] : m_dataFolders) {
        std::string user = "65534";
        for (const Service& service : m_services)
            if (!service.user.value.empty() &&
                std::ranges::count(service.volumes, first, [](const auto& volume) { return volume.source.value; }) > 0)
                user = service.user.value.substr(0, service.user.value.find(':'));
        startStep.commands.push_back(
            "sudo install -d -o " + quotedForShell(user) + " " + quotedForShell(relativePath(folder)));
    }
    startStep.commands.push_back("docker compose -f " + quotedForShell(relativePath(m_secondFile)) + start);
    return {{.text = I18n::tr("Copy the files. Do that again after each later change."),
                .commands = {"rsync -aRL --inplace " + joined(copied, " ", quotedForShell) + " " +
                    formatRemotePath(second, "pair/")}},
        makeReachabilityStep(), startStep};
}

std::vector<RolloutStep> ComposePlatform::describeRollout()
{
    const bool buildsImage = std::ranges::any_of(m_services, [&](const Service& service) {
        return !service.dockerfile.empty() &&
            std::ranges::count(
                draft().members(), service.name, [](const PairMember& member) { return member->baseName(); }) > 0;
    });
    const std::string up = buildsImage ? " up -d --build" : " up -d",
                      start = formatComposeCommand() + up + " --no-deps ";
    std::vector<RolloutStep> out;
    if (!m_project.folder.empty())
        out.push_back({.text = I18n::tr("Go to the folder of your files."),
            .commands = {"cd " + quotedForShell(m_project.folder)}});

    RolloutStep restartAlertmanagers{.text = I18n::tr("Restart what has changed.")},
        restartPrometheus = makeWaitingStep(), startNew{.text = I18n::tr("Start the new servers.")};
    std::vector<std::string> added, opened;
    for (const PairMember& member : draft().members()) {
        const std::string name = quotedForShell(member->baseName());
        if (member.isNew) {
            added.push_back(name);
            for (const deploy::PublishedPort& port : member->publishedPorts)
                if (!m_published.contains({port.address, port.hostPort, port.udp}) &&
                    !(draft().addsMachine() && lint::isLoopback(port.address)))
                    opened.push_back(
                        formatAddress(port.address.empty() ? "*" : port.address, port.hostPort) + " (" + name + ")");
            continue;
        }
        (member->kind == ServerKind::Prometheus ? restartPrometheus : restartAlertmanagers)
            .commands.push_back(formatRestartCommand(member, start));
    }
    for (const auto& [key, purpose] : m_published)
        if (!std::get<bool>(key))
            opened.push_back(
                formatAddress(std::get<std::string>(key), std::get<std::uint16_t>(key)) + " (" + purpose.first + ")");
    if (!opened.empty())
        draft().warn(I18n::tr("These ports are opened, and must be free: %1."), {joined(opened)});
    if (!m_changedNeighbours.empty())
        restartAlertmanagers.commands.push_back(start + joined(m_changedNeighbours, " ", quotedForShell));
    const PairMember prometheus = draft().first(ServerKind::Prometheus);
    // Until its port is open, the new one would report it as down.
    const bool opensPrometheus =
        m_published.contains({prometheus.machineAddress, lint::webPortOf(*prometheus.server), false});
    if (opensPrometheus)
        forgetSharedPort(lint::webPortOf(*prometheus.server));
    if (opensPrometheus || !draft().members(ServerKind::Prometheus).back().isNew)
        restartPrometheus.text = I18n::tr("Restart Prometheus at once. Alerts with a short “for” are pending again.");
    if (draft().addsMachine()) {
        out.push_back(restartAlertmanagers);
        std::ranges::move(describeSecondMachine(up), std::back_inserter(out));
    } else {
        for (const auto& [folder, first] : m_dataFolders)
            startNew.commands.push_back(formatFolderCommand(relativePath(folder), relativePath(first)));
        startNew.commands.push_back(start + joined(added, " "));
        out.push_back(restartAlertmanagers);
        if (!added.empty())
            out.push_back(startNew);
    }
    out.push_back(restartPrometheus);
    return out;
}

} // namespace halab::pairing
