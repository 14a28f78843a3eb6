// halab export LAB|FOLDER: writes a lab or an existing deployment as files for real servers.

#include "base/flags.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/deployment_files.h"
#include "common/export_folder.h"
#include "common/lab_names.h"
#include "common/next_command.h"
#include "common/output_file.h"
#include "common/terminal.h"
#include "convert/export_with_diagram.h"
#include "convert/imported_cluster.h"
#include "convert/lab_folder.h"
#include "convert/selection.h"
#include "convert/server_node.h"
#include "export/documents/summary.h"
#include "export/targets/writers.h"
#include "export_trial/export_trial.h"
#include "host/world.h"

#include <QFileInfo>

#include <algorithm>
#include <unistd.h>
#include <utility>

namespace halab::app {

namespace {

constexpr char exportDescription[] =
    "Writes a lab as files for real servers. The folder is ready to use: it contains your configuration files and all "
    "settings that keep the servers highly available. You can also export a folder with your own deployment: a compose "
    "file, manifests, systemd units or configurations. Recognized secrets are left out. Exit code: 0 success, 1 the "
    "export "
    "failed, loses alerts or has an error that the input lacks, 2 wrong use.";

int reportExportUsageError(const std::string& message)
{
    terminal::error("halab export", message + ", try --help");
    return 2;
}

void printExportTargets()
{
    for (const exports::ExportTarget& target : exports::exportTargets())
        terminal::line(
            std::string(target.name) + std::string(22 - target.name.size(), ' ') + std::string(target.description));
}

struct ExportSource {
    deploy::Deployment deployment;
    bool lacksBrokenFile = false;
};

/// Reads the deployment to export. `name` is tried first as a lab name or lab folder, and then as the path of
/// deployment files.
Result<ExportSource> readExportSource(const std::string& name, const DeploymentFileOptions& fileOptions)
{
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    const auto lab = findLab(name);
    if (lab) {
        for (const auto& [flag, isSet] : {std::pair("--render", fileOptions.rendersWithTools),
                 std::pair("--deployment", !fileOptions.deploymentName.empty())})
            if (isSet)
                terminal::errorPage(
                    std::string("warning: ") + flag + " has no effect. It is for a deployment, and this is a lab.\n");
        const auto cluster = convert::readLabFolder(disk, *lab);
        HALAB_TRY(cluster);
        auto restored = convert::restoreImportedSettings(disk, *lab, *cluster);
        HALAB_TRY(restored);
        return ExportSource{.deployment = std::move(*restored)};
    }
    if (!isReadablePath(name))
        return tl::unexpected(lab.error());
    const auto input = readDeploymentFiles(disk, {name}, fileOptions);
    HALAB_TRY(input);
    auto selected = convert::selectDeployment(*input);
    if (!selected)
        selected.error().message += suggestCommandFor(*input, fileOptions.command);
    HALAB_TRY(selected);
    for (const Error& error : input->errors)
        terminal::error("halab export", error.toString() + "; the export does not include this file");
    return ExportSource{.deployment = std::move(selected->deployment), .lacksBrokenFile = !input->errors.empty()};
}

Status validateExportOptions(const exports::ExportOptions& options)
{
    for (const std::string& machine : options.machineAddresses)
        if (!exports::validateMachineAddress(machine))
            return fail(ErrorKind::InvalidInput,
                "--machine takes an IP address, such as 192.0.2.11 or 2001:db8::11, not '" + machine + "'");
    if (const auto status = exports::validateExportName(options.name); !options.name.empty() && !status)
        return fail(ErrorKind::InvalidInput, "--name: " + status.error().message);
    if (const auto status = exports::validateNamespace(options.nameSpace); !options.nameSpace.empty() && !status)
        return fail(ErrorKind::InvalidInput, "--namespace: " + status.error().message);
    for (const auto& [flag, text] :
        {std::pair{"--notifications", options.notificationUrl}, std::pair{"--heartbeat", options.heartbeatUrl}}) {
        if (!text.empty() && !exports::validateReceiverUrl(text))
            return fail(
                ErrorKind::InvalidInput, std::string(flag) + " takes a URL that starts with http:// or https://");
    }
    return {};
}

/// The values of the flags that choose releases.
struct ReleaseFlags {
    std::string prometheus, alertmanager, debian;

    void registerIn(Flags& flags)
    {
        flags.string("prometheus-release", prometheus,
            "The release of Prometheus, such as 3.5.0, or newest. Empty: that of the input, if it can run the pair. "
            "Not for the target debian.");
        flags.string("alertmanager-release", alertmanager, "Likewise for Alertmanager, such as 0.28.1.");
        flags.string("debian-release", debian,
            "With the target debian: 12 for files that suit Debian 12 and 13, or 13 for Debian 13 alone. Empty: 12, "
            "unless the input or the replaced export needs 13.");
    }

    Status applyTo(exports::ExportOptions& options) const
    {
        if (!debian.empty() && debian != "12" && debian != "13")
            return fail(ErrorKind::InvalidInput, "--debian-release takes 12 or 13");
        options.needsDebian12 = debian == "12";
        options.releases.needsDebian13 = debian == "13";
        for (const auto kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager}) {
            const bool isPrometheus = kind == deploy::ServerKind::Prometheus;
            const std::string& text = isPrometheus ? prometheus : alertmanager;
            if (text.empty())
                continue;
            const auto version = exports::parseExportVersion(kind, text);
            if (!version)
                return fail(ErrorKind::InvalidInput,
                    "--" + exports::programName(kind) + "-release: " + version.error().message);
            (isPrometheus ? options.releases.prometheus : options.releases.alertmanager) = *version;
        }
        return {};
    }
};

void warnAboutUnusedOptions(const exports::ExportResult& exported)
{
    using Option = exports::UnusedOption::Option;
    for (const auto& [option, reason] : exported.unusedOptions)
        terminal::errorPage(std::string("warning: ") +
            (option == Option::NotificationUrl       ? "--notifications"
                    : option == Option::HeartbeatUrl ? "--heartbeat"
                                                     : "--timing=lab") +
            " has no effect. " + reason + "\n");
}

void printExportSummary(const exports::ExportResult& exported, const SavedExport& saved, const std::string& folder)
{
    terminal::line("Wrote " + std::to_string(exported.files.size() - saved.edits.kept.size()) + " files to " + folder +
        ". " + exported.runbook.title + ".");
    for (const std::string& line : describePreservedEdits(saved.edits, folder))
        terminal::line(line);
    if (!saved.leftovers.empty())
        terminal::line("Other files in this folder, which are not part of this export: " +
            convert::joinAbbreviated({saved.leftovers.begin(), saved.leftovers.end()}));
    for (const exports::ExportSummaryLine& line : exports::summarizeExport(exported)) {
        terminal::line(line.text);
        for (const std::string& detail : line.details)
            terminal::line("  " + detail);
    }
    if (exported.outcomes.empty())
        terminal::line("These files were not tried.");
}

/// Tests the exported files in a simulation, and returns `exported` with the results added. On a terminal, a status
/// line names the guarantee that is being tested.
exports::ExportResult runTrialWithProgress(exports::ExportResult exported)
{
    std::size_t lastReported = 0;
    const bool isTerminal = isatty(STDERR_FILENO) == 1;
    return export_trial::runExportTrial(
        std::move(exported), [&](exports::ExportPromise promise, std::size_t done, std::size_t total) {
            if (isTerminal && std::exchange(lastReported, done + 1) != done + 1)
                terminal::statusOnStderr("Trying " + std::to_string(done + 1) + " of " + std::to_string(total) + ": " +
                    exports::describePromise(promise));
            return true;
        });
}

} // namespace

int exportLab(const Arguments& arguments)
{
    exports::ExportOptions options;
    std::string target = "compose", timings = "production", folder;
    std::vector<std::string> names;
    bool mayReplace = false, wantsList = false, wantsTrial = true, acceptsLosses = false;
    std::vector<std::string> targetNames;
    for (const exports::ExportTarget& candidate : exports::exportTargets())
        targetNames.emplace_back(candidate.name);
    Flags flags("halab export", exportDescription);
    flags.choice("target", target, targetNames, "How the servers will run. --list describes the targets.");
    flags.string("output", folder, "The folder to write to. It must be new or empty. Alias: --to.");
    flags.boolean("replace", mayReplace,
        "Replace an older export. Your edits are kept or backed up. Other folders must be empty.");
    flags.choice("timing", timings, {"production", "lab"},
        "Use production intervals, or keep those in the files. Alias: --timings.");
    flags.strings("machine", options.machineAddresses,
        "The IPv4 or IPv6 address of a machine. Give one for each machine, with the targets debian and "
        "compose-two-machines.");
    flags.string("name", options.name,
        "A name that tells this export from other monitoring in the same place. Not for the target debian.");
    flags.string("namespace", options.nameSpace,
        "The namespace, with the targets kubernetes, operator and helm. Empty: monitoring.");
    flags.string("notifications", options.notificationUrl,
        "A URL that replaces the lab's webhook. Your own receivers stay as they are. A secret URL is written to "
        "secrets/.");
    flags.string("heartbeat", options.heartbeatUrl,
        "The URL of a service that alerts you when the heartbeat stops for 15 minutes. A secret URL is written to "
        "secrets/.");
    ReleaseFlags releaseFlags;
    releaseFlags.registerIn(flags);
    flags.boolean("trial", wantsTrial,
        "Run the files in a simulation before they are written, and stop a Prometheus and an Alertmanager "
        "there.");
    flags.boolean("accept-lost-alerts", acceptsLosses,
        "Exit with 0 even if alerts of the input can no longer fire or reach their receiver.");
    flags.boolean("list", wantsList, "List the targets.");
    DeploymentFileOptions fileOptions;
    fileOptions.registerFlags(flags);
    flags.arguments("LAB", names, "A lab's name or folder, or a folder that holds a deployment.");
    addLabCompletions(flags, names);
    flags.offer("timing", [] { return std::vector<Flags::Offer>(); }); // Only the choices apply, not the lab's timings.
    flags.offer("target", [] {
        std::vector<Flags::Offer> offers;
        for (const exports::ExportTarget& candidate : exports::exportTargets())
            offers.push_back({std::string(candidate.name), std::string(candidate.description)});
        return offers;
    });
    if (const auto status = parseCommandLine(flags, arguments, {{"--to", "--output"}, {"--timings", "--timing"}});
        !status)
        return reportExportUsageError(status.error().toString());
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (wantsList) {
        printExportTargets();
        return 0;
    }
    if (names.size() != 1)
        return reportExportUsageError("one lab or folder is needed");
    if (folder.empty())
        return reportExportUsageError("--output=FOLDER is needed");
    if (const auto status = validateExportOptions(options); !status)
        return reportExportUsageError(status.error().message);
    if (const auto status = releaseFlags.applyTo(options); !status)
        return reportExportUsageError(status.error().message);
    options.keepLabTimings = timings == "lab";
    options.existingReleases = readExportedReleases(folder);

    const auto reportError = [](const Error& error, const std::string& suffix = {}) {
        terminal::error("halab export", error.toString() + suffix);
        return 1;
    };
    fileOptions.command = "halab export --target=" + target + " --output=" + exports::quotedForShell(folder);
    if (const auto status = checkIsNoInput(folder, {findLab(names.front()).value_or(names.front())}); !status)
        return reportError(status.error());
    const auto source = readExportSource(names.front(), fileOptions);
    if (!source)
        return reportError(source.error());
    auto exported = convert::exportWithDiagram(source->deployment, *exports::findExportTarget(target), options);
    if (!exported)
        return reportError(exported.error());
    const ExportFolderState state = exportFolderState(folder);
    const bool needsReplaceFlag = !mayReplace && state == ExportFolderState::HoldsExport;
    // Skip the trial if saving is going to fail.
    if (wantsTrial && !needsReplaceFlag && state != ExportFolderState::Occupied)
        exported = runTrialWithProgress(std::move(*exported));
    const auto saved = saveExport(*exported, folder, mayReplace);
    if (!saved)
        return reportError(saved.error(), needsReplaceFlag ? "; add --replace to overwrite it" : "");
    printExportSummary(*exported, *saved, folder);
    warnAboutUnusedOptions(*exported);
    const bool hasOpenLosses = exported->alertVerdicts.hasLosses() && !acceptsLosses;
    terminal::line(hasOpenLosses ? "Next: read which alerts are lost in " + folder +
                "/REPORT.md. To do without them, export again with --replace --accept-lost-alerts."
                                 : exports::describeNextStep(*exported, folder + "/README.md"));
    if (!exported->newErrors.empty())
        return reportError(fail(ErrorKind::InvalidInput,
            "do not apply these files: they have an error that the input lacks: " + exported->newErrors.front())
                               .value());
    return hasOpenLosses || source->lacksBrokenFile ? 1 : 0;
}

} // namespace halab::app
