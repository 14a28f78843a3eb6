// halab export LAB|FOLDER: writes a lab or an existing deployment as files for real servers.

#include "base/flags.h"
#include "base/shell_quote.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "cli/operate/export_request.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/deployment_files.h"
#include "common/lab_names.h"
#include "common/next_command.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "convert/imported_cluster.h"
#include "convert/lab_folder.h"
#include "convert/selection.h"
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
    return reportCommandError("halab export", message + ", try --help");
}

void printExportTargets()
{
    for (const exports::ExportTarget& target : exports::exportTargets())
        terminal::line(
            std::string(target.name) + std::string(22 - target.name.size(), ' ') + std::string(target.description));
}

struct ExportSource {
    ExportInput input;
    bool lacksBrokenFile = false;
    std::string pairSuggestion = {};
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
        return ExportSource{.input = {.deployment = std::move(*restored), .name = nameOfExportInput(*lab)}};
    }
    if (holdsExport(name) && fileOptions.deploymentName.empty() && !fileOptions.rendersWithTools) {
        const auto own = openExportFolder(name).and_then(&ExportFolder::readDeployment);
        HALAB_TRY(own);
        return ExportSource{
            .input = {.deployment = *own, .name = nameOfExportInput(name), .project = name, .opened = *own}};
    }
    if (!isReadablePath(name))
        return std::unexpected(lab.error());
    const auto input = readDeploymentFiles(disk, {name}, fileOptions);
    HALAB_TRY(input);
    auto selected = convert::selectDeployment(*input);
    if (!selected)
        selected.error().message += suggestCommandFor(*input, fileOptions.command);
    HALAB_TRY(selected);
    for (const Error& error : input->errors)
        terminal::error("halab export", error.toString() + "; the export does not include this file");
    return ExportSource{.input = {.deployment = std::move(selected->deployment), .name = nameOfExportInput(name)},
        .lacksBrokenFile = !input->errors.empty(),
        .pairSuggestion = suggestPair(*input)};
}

/// Returns a callback that shows the progress of the trial in a terminal's status line.
verdict::TrialProgress makeTrialStatusLine()
{
    return [lastReported = std::size_t{0}](std::size_t done, std::size_t total) mutable {
        if (std::exchange(lastReported, done) != done && isatty(STDERR_FILENO) == 1)
            terminal::statusOnStderr(
                "Simulating failures: " + std::to_string(done) + " of " + std::to_string(total) + " runs");
        return true;
    };
}

} // namespace

int exportLab(const Arguments& arguments)
{
    ExportRequest request;
    std::string target, folder;
    std::vector<std::string> names;
    bool wantsList = false;
    std::vector<std::string> targetNames;
    for (const exports::ExportTarget& candidate : exports::exportTargets())
        targetNames.emplace_back(candidate.name);
    Flags flags("halab export", exportDescription);
    flags.choice("target", target, targetNames,
        "How the servers will run. --list describes the targets. Default: that of the export that is replaced, or "
        "else compose.");
    flags.string("output", folder,
        "The folder to write to. It must be new or empty, unless you give --replace. With --replace alone, an export "
        "is written again from its own files. Alias: --to.");
    request.registerFlags(flags);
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
    if (const auto code =
            parseOrPrintUsage("halab export", flags, arguments, {{"--to", "--output"}, {"--timings", "--timing"}}))
        return *code;
    if (wantsList) {
        printExportTargets();
        return 0;
    }
    if (names.size() != 1)
        return reportExportUsageError("one lab or folder is needed");
    if (folder.empty() && request.mayReplace() && holdsExport(names.front()))
        folder = names.front();
    if (folder.empty())
        return reportExportUsageError("--output=FOLDER is needed");
    if (const auto options = request.options(); !options)
        return reportExportUsageError(options.error().message);

    const auto reportError = [](const Error& error) { return reportCommandError("halab export", error.toString(), 1); };
    fileOptions.command =
        "halab export --target=" + (target.empty() ? "compose" : target) + " --output=" + quotedForShell(folder);
    const std::string inputPath = findLab(names.front()).value_or(names.front());
    const auto source = readExportSource(names.front(), fileOptions);
    if (!source)
        return reportError(source.error());
    if (const auto status = checkIsNoInput(folder, {inputPath});
        !status && !isSameFolder(source->input.project, folder))
        return reportError(status.error());
    const auto written = request.write(source->input, exports::findExportTarget(target), folder, makeTrialStatusLine());
    if (!written) {
        const std::string message = written.error().toString() + '\n'; // a conflict has further lines
        terminal::error("halab export", message.substr(0, message.find('\n')));
        terminal::errorPage(message.substr(message.find('\n') + 1));
        return 1;
    }
    const exports::ExportResult& exported = written->exported;
    for (const std::string& warning : written->warnings)
        terminal::errorPage("warning: " + warning + "\n");
    terminal::line(
        "Wrote " + std::to_string(written->writtenCount) + " files to " + folder + ". " + exported.runbook.title + ".");
    terminal::page(source->pairSuggestion);
    for (const std::string& line : written->summary)
        terminal::line(line);
    if (!exported.newErrors.empty())
        return reportError(fail(ErrorKind::InvalidInput,
            "do not apply these files: they have an error that the input lacks: " + exported.newErrors.front())
                               .error());
    return written->hasOpenLosses || source->lacksBrokenFile ? 1 : 0;
}

} // namespace halab::app
