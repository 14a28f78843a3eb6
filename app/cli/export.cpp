// halab export LAB|FOLDER: writes a lab or an existing deployment as files for real servers.

#include "analysis/cluster/pictured_export.h"
#include "analysis/cluster/server_node.h"
#include "analysis/lab_folder.h"
#include "analysis/trial/tried_export.h"
#include "base/flags.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "common/data_folder.h"
#include "common/export_folder.h"
#include "common/lab_names.h"
#include "common/terminal.h"
#include "deploy/sources/variants.h"
#include "host/world.h"

#include <QFileInfo>

#include <algorithm>
#include <unistd.h>
#include <utility>

namespace halab::app {

namespace export_command_detail {

constexpr char about[] =
    "Writes a lab as files for real servers. The folder is ready to use: it contains your configuration files and all "
    "settings that keep the servers highly available. You can also export a folder with your own deployment: a compose "
    "file, manifests, systemd units or configurations. Secrets are never written. Exit code: 0 success, 1 the export "
    "failed, 2 wrong use.";

int wrongUse(const std::string& message)
{
    terminal::error("halab export", message + ", try --help");
    return 2;
}

void listTargets()
{
    for (const deploy::Target& target : deploy::targets())
        terminal::line(
            std::string(target.name) + std::string(22 - target.name.size(), ' ') + std::string(target.about));
}

/// Reads the lab with this name or folder, or otherwise the deployment under this path.
Result<deploy::Deployment> read(const std::string& name)
{
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    const auto lab = findLab(name);
    if (lab)
        return deploy::readLabFolder(disk, *lab);
    if (!QFileInfo::exists(QString::fromStdString(name)))
        return tl::unexpected(lab.error());
    auto files = deploy::collectFiles(disk, {name});
    HALAB_TRY(files);
    deploy::addNamedFiles(disk, std::nullopt, *files);
    const auto reading = deploy::readDeployment(std::move(*files));
    auto deployment = deploy::oneDeploymentOf(reading);
    HALAB_TRY(deployment);
    for (const Error& error : reading.errors)
        terminal::error("halab export", error.toString() + "; the export does not include this file");
    return deployment;
}

Status check(const deploy::Answers& answers)
{
    for (const std::string& machine : answers.machines)
        if (!deploy::checkMachine(machine))
            return fail(
                ErrorKind::InvalidInput, "--machine takes an IPv4 address, such as 192.0.2.11, not '" + machine + "'");
    for (const auto& [flag, text] :
        {std::pair{"--notifications", answers.notifications}, std::pair{"--heartbeat", answers.heartbeat}}) {
        if (!text.empty() && !deploy::checkAddress(text))
            return fail(
                ErrorKind::InvalidInput, std::string(flag) + " takes a URL that starts with http:// or https://");
    }
    return {};
}

void report(const deploy::Export& what, const Saved& saved, const std::string& folder)
{
    std::size_t width = 0;
    for (const deploy::WrittenFile& file : what.files)
        width = std::max(width, file.path.size());
    terminal::line("Written to " + folder + ":");
    for (const deploy::WrittenFile& file : what.files)
        terminal::line("  " + file.path + std::string(width + 2 - file.path.size(), ' ') + deploy::changesOf(file));
    const auto list = [](const std::string& title, const std::vector<std::string>& items) {
        if (!items.empty())
            terminal::line(title);
        for (const std::string& item : items)
            terminal::line("  " + item);
    };
    list("Left out:", what.leftOut);
    list("Changed:", what.changed);
    std::vector<std::string> findings;
    findings.reserve(what.findings.size());
    for (const deploy::lint::Finding& finding : what.findings)
        findings.push_back(deploy::placeText(finding.place) + ": " + finding.message);
    list("Still to do, according to halab check:", findings);
    list("Secrets to add:", what.secrets);
    constexpr std::size_t leftoversMax = 20;
    auto leftovers = saved.leftovers;
    if (leftovers.size() > leftoversMax) {
        leftovers.resize(leftoversMax);
        leftovers.push_back("and " + std::to_string(saved.leftovers.size() - leftoversMax) + " more");
    }
    list("Other files in this folder, which are not part of this export:", leftovers);
    std::vector<std::string> outcomes;
    outcomes.reserve(what.outcomes.size());
    for (const deploy::Outcome& outcome : what.outcomes)
        outcomes.push_back(deploy::sentenceOf(outcome));
    list("Tried in the simulated world, with stand-ins for receivers and targets:", outcomes);
    if (outcomes.empty())
        terminal::line("These files were not tried.");
    terminal::line("README.md explains how to start it and how to test it.");
}

/// Tests the export in the simulated world and returns it with the outcomes. On a terminal, prints a progress line for
/// each promise.
deploy::Export triedAloud(deploy::Export what)
{
    std::size_t said = 0;
    const bool isWatched = isatty(STDERR_FILENO) == 1;
    return deploy::tried(std::move(what), [&](deploy::Promise now, std::size_t done, std::size_t all) {
        if (isWatched && std::exchange(said, done + 1) != done + 1)
            terminal::errorPage("Trying " + std::to_string(done + 1) + " of " + std::to_string(all) + ": " +
                deploy::sentenceOf(now) + "\n");
        return true;
    });
}

} // namespace export_command_detail

int exportLab(const Arguments& arguments)
{
    namespace detail = export_command_detail;
    deploy::Answers answers;
    std::string target = "compose", timings = "production", folder;
    std::vector<std::string> names;
    bool mayReplace = false, wantsList = false, wantsTrial = true;
    std::vector<std::string> all;
    for (const deploy::Target& one : deploy::targets())
        all.emplace_back(one.name);
    Flags flags("halab export", detail::about);
    flags.choice("target", target, all, "How the servers will run. --list describes the targets.");
    flags.string("to", folder, "The folder to write to. It must be new or empty.");
    flags.boolean(
        "replace", mayReplace, "Overwrite an older export. A folder with anything else in it is never overwritten.");
    flags.choice("timings", timings, {"production", "lab"}, "Use production intervals, or the lab's short ones.");
    flags.strings("machine", answers.machines,
        "The address of a machine. Give one for each machine, with the targets debian and compose-two-machines.");
    flags.string("notifications", answers.notifications,
        "The URL of the webhook that gets the notifications. Empty: the lab's webhook.");
    flags.string("heartbeat", answers.heartbeat,
        "The URL of a service that alerts you when the heartbeat stops for 15 minutes. Empty: the lab's webhook.");
    flags.boolean("trial", wantsTrial,
        "Run the files in the simulated world before they are written, and stop a Prometheus and an Alertmanager "
        "there.");
    flags.boolean("list", wantsList, "List the targets.");
    flags.arguments("LAB", names, "A lab's name or folder, or a folder that holds a deployment.");
    offerLabs(flags, names);
    flags.offer("target", [] {
        std::vector<Flags::Offer> offers;
        for (const deploy::Target& one : deploy::targets())
            offers.push_back({std::string(one.name), std::string(one.about)});
        return offers;
    });
    if (const auto status = flags.parse(arguments); !status)
        return detail::wrongUse(status.error().toString());
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (wantsList) {
        detail::listTargets();
        return 0;
    }
    if (names.size() != 1)
        return detail::wrongUse("one lab or folder is needed");
    if (folder.empty())
        return detail::wrongUse("--to=FOLDER is needed");
    if (const auto status = detail::check(answers); !status)
        return detail::wrongUse(status.error().message);
    answers.isAsInLab = timings == "lab";

    const auto complain = [](const Error& error, const std::string& more = {}) {
        terminal::error("halab export", error.toString() + more);
        return 1;
    };
    const auto deployment = detail::read(names.front());
    if (!deployment)
        return complain(deployment.error());
    auto made = deploy::picturedExport(*deployment, *deploy::targetNamed(target), answers);
    if (!made)
        return complain(made.error());
    const FolderState state = stateOfFolder(folder);
    const bool isOlder = !mayReplace && state == FolderState::HoldsExport;
    if (wantsTrial && !isOlder && state != FolderState::Taken) // Skip the trial if saving is going to fail.
        made = detail::triedAloud(std::move(*made));
    const auto saved = saveExport(*made, folder, mayReplace);
    if (!saved)
        return complain(saved.error(), isOlder ? "; add --replace to overwrite it" : "");
    detail::report(*made, *saved, folder);
    return 0;
}

} // namespace halab::app
