// halab drill PATH…: tries each failure on a simulated copy of a deployment, and reports which promises break.

#include "base/display_escape.h"
#include "base/flags.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "cli/operate/check_output.h"
#include "cli/operate/drill_text.h"
#include "cli/operate/server_query.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/deployment_files.h"
#include "common/lab_names.h"
#include "common/next_command.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "convert/selection.h"
#include "deploy/paths.h"
#include "drill/summary.h"
#include "explain/cause_catalog.h"
#include "host/branches.h"
#include "host/world.h"
#include "lab/live/drill_recording.h"
#include "lint/formats.h"
#include "lint/rule.h"
#include "observe/copy/cluster_copy.h"
#include "verdict/finding_aliases.h"

#include <QDir>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <limits>
#include <optional>
#include <set>
#include <unistd.h>

namespace halab::app {

namespace {

constexpr char drillDescription[] =
    "Finds the failure that loses your alert. It runs a simulated copy of your Prometheus servers and Alertmanagers "
    "once without a failure, and then with each failure at each moment that matters. It judges six promises: notified, "
    "in-time, once, truthful, silenced and noticed. It reads what halab check reads. Running servers are only read, "
    "and no notification leaves the simulation. Ctrl+C prints what is known. To accept a finding, list its name in "
    ".halab.yaml. Exit code: 0 the promises hold for what was tried, 1 an avoidable promise is broken, 2 they cannot "
    "be judged.";

struct DrillArguments {
    /// Paths, a lab name, or addresses of running servers.
    std::vector<std::string> inputs;
    std::string format = "text", failOn = "finding", timing, recordingFolder;
    ServerQueryOptions queryOptions;
    DeploymentFileOptions fileOptions{.command = "halab drill"};
    drill::DrillOptions options;
    bool isVerbose = false;
};

int reportDrillError(const std::string& message) { return reportCommandError("halab drill", message, exitUnknown); }

Status parseShardFlag(std::string_view text, drill::DrillOptions& options)
{
    constexpr std::size_t shardsMax = 1000;
    const auto parseNumber = [](std::string_view digits, std::size_t& out) {
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), out);
        return error == std::errc() && end == digits.data() + digits.size() && out >= 1 && out <= shardsMax;
    };
    const auto parts = splitAt(text, '/');
    if (parts.size() != 2 || !parseNumber(parts[0], options.shard) || !parseNumber(parts[1], options.shards) ||
        options.shard > options.shards)
        return fail(ErrorKind::InvalidInput,
            "--shard must be I/N, such as 2/4, with I from 1 to N and N at most " + std::to_string(shardsMax));
    return {};
}

Result<verdict::DrillInput> readDrillInputFromServers(const DrillArguments& request)
{
    const auto cluster = queryServers(request.inputs, request.queryOptions);
    HALAB_TRY(cluster);
    const auto& servers = cluster->observation.servers;
    if (std::ranges::none_of(servers, &observe::ObservedServer::isAvailable))
        return fail(ErrorKind::Network,
            joined(servers, "\n", [](const auto& server) { return server.address.text() + ": " + server.error; }));
    if (!cluster->unqueried.empty())
        terminal::errorPage("Not asked, although they belong to the cluster (--follow asks them):\n" +
            formatDiscoveredServers(cluster->unqueried));
    auto input = observe::copyClusterForDrill(cluster->observation);
    HALAB_TRY(input);
    for (const auto& server : cluster->unqueried)
        input->untestedNotes.push_back(server.address.text() + " was not asked, so the drill runs without it.");
    return input;
}

/// Returns the name of a deployment that was not selected, and that a drill would accept.
std::optional<std::string> findDrillableDeployment(deploy::DeploymentInput source)
{
    constexpr std::size_t attemptsMax = 5;
    const auto selected = convert::selectDeployment(source);
    for (std::size_t i = 0; selected && i < std::min(selected->otherNames.size(), attemptsMax); ++i) {
        source.options.deploymentName = selected->otherNames[i];
        if (const auto input = verdict::makeDrillInput(source); input && drill::buildScenario(input->cluster, 1))
            return selected->otherNames[i];
    }
    return std::nullopt;
}

Result<verdict::DrillInput> readDrillInput(const Disk& disk, const DrillArguments& request)
{
    const auto& names = request.inputs;
    const auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    if (lab)
        return verdict::loadLabDrillInput(disk, *lab, request.timing);
    if (names.size() == 1 && isLabNumber(names.front()))
        return std::unexpected(lab.error());
    if (!request.timing.empty())
        return fail(ErrorKind::InvalidInput, "--timing is for labs, and " + names.front() + " is no lab");
    if (std::ranges::any_of(names, looksLikeAddress))
        return readDrillInputFromServers(request);
    const auto source = readDeploymentFiles(disk, names, request.fileOptions);
    HALAB_TRY(source);
    auto input = verdict::makeDrillInput(*source);
    for (const Error& error : source->errors)
        if (input || error.toString() != input.error().toString())
            reportDrillError(error.toString());
    if (input)
        return input;
    if (const auto other = findDrillableDeployment(*source))
        input.error().message +=
            "\nThese files hold another deployment. Try: " + convert::commandForDeployment(source->options, *other);
    else
        input.error().message += "\nTry: " + suggestNextCommand(*source, input.error());
    return input;
}

void showDrillProgress(std::size_t done, std::size_t total, const std::string& label)
{
    constexpr std::size_t columns = 24;
    const auto filled = total == 0 ? 0 : std::min(columns, columns * done / total);
    if (::isatty(STDERR_FILENO) != 0)
        terminal::statusOnStderr("[" + std::string(filled, '#') + std::string(columns - filled, '.') + "] " +
            std::to_string(done) + " of " + std::to_string(total) + " " + label);
}

/// Returns true if `entry` accepts a rule of `halab check` that reports `cause`.
bool acceptsCause(const lint::AcceptEntry& entry, const verdict::RootCause* cause)
{
    return cause != nullptr && !entry.rule.empty() &&
        (entry.rule == explain::canonicalCauseName(cause->keyword) ||
            std::ranges::contains(cause->checkRules, std::string_view(entry.rule))) &&
        (entry.node.empty() || lint::isAmongSubjects(entry.node, cause->explanation.subjects));
}

/// Records in `output` which findings .halab.yaml accepts, and warns about entries that match no finding.
void markAcceptedFindings(const Disk& disk, const AcceptedFindingsFile& file, const DrillArguments& request,
    const verdict::DrillInput& input, DrillOutput& output)
{
    using lint::matchesAcceptPattern;
    auto& report = output.result.report;
    if (file.entries.empty())
        return;
    output.acceptFileName = file.fileName;
    const auto aliases = verdict::listFindingAliases(input, report.findings);
    for (const auto& entry : file.entries) {
        const auto matchesId = [&](const std::string& id) { return matchesAcceptPattern(entry.drill, id); };
        const auto matchesPath = [&](const std::string& name) {
            return matchesAcceptPattern(entry.path, file.relativePath(disk, name));
        };
        const bool matchesAllInputs = entry.path.empty() || std::ranges::all_of(request.inputs, matchesPath);
        bool isUsed = false;
        for (std::size_t i = 0; i < report.findings.size(); ++i) {
            const auto* cause = output.result.causeOf(i);
            const bool matchesLocation = matchesAllInputs ||
                (cause && !cause->locations.empty() && matchesPath(cause->locations.front().location.file));
            const bool isNamed =
                entry.drill.empty() ? acceptsCause(entry, cause) : std::ranges::any_of(aliases[i], matchesId);
            if (!matchesLocation || report.findings[i].isUnavoidable() || !isNamed)
                continue;
            output.acceptanceReasons.emplace(i, entry.reason);
            report.findings[i].isAccepted = isUsed = true;
        }
        if (!entry.drill.empty() && !isUsed && matchesAllInputs && report.isComplete && request.options.shards == 1)
            reportDrillError(lint::formatCompilerLocation(entry.location) + ": this drill has no finding " +
                entry.drill + " to accept");
        else if (!entry.rule.empty() && lint::findRule(entry.rule) == nullptr)
            reportDrillError(lint::formatCompilerLocation(entry.location) + ": there is no rule " + entry.rule +
                "; halab check --explain lists all rules");
    }
    if (!output.acceptanceReasons.empty())
        drill::summarizeReport(report);
}

/// Derives a file name such as "notified-kill-prometheus-1.halab" from a finding's `id`, so that names are stable
/// across drills. Appends a number if the name is already in `usedNames`, then reserves the name there.
std::string uniqueRecordingFileName(std::string id, std::set<std::string>& usedNames)
{
    constexpr std::size_t lengthMax = 120;
    id.resize(std::min(id.size(), lengthMax));
    std::ranges::replace_if(
        id, [](unsigned char c) { return c > 127 || std::isalnum(c) == 0; }, '-');
    std::string name = id;
    for (int number = 2; !usedNames.insert(name).second; ++number)
        name = id + "-" + std::to_string(number);
    return name + ".halab";
}

Status saveRecordings(const drill::Scenario& scenario, const std::string& folder, DrillOutput& output)
{
    const auto& findings = output.result.report.findings;
    std::set<std::string> usedNames;
    std::vector<std::pair<std::string, std::string>> files; // Path and content of each recording.
    for (std::size_t i = 0; i < findings.size(); ++i) {
        showDrillProgress(i, findings.size(), "recordings");
        const auto step = lab::beginRecording(scenario, findings[i]);
        std::optional<Result<std::string>> bytes;
        while (!bytes && !wasInterrupted())
            bytes = step();
        if (!bytes)
            return fail(ErrorKind::Io, "interrupted, so no recording was saved");
        HALAB_TRY(*bytes);
        files.emplace_back(
            deploy::resolvePath(folder, uniqueRecordingFileName(findings[i].id, usedNames)), std::move(**bytes));
    }
    FileChanges changes;
    for (const auto& [path, content] : files)
        changes.files[path] = {content};
    HALAB_TRY(writeOutputFiles(changes, OutputKind::Recording));
    for (std::size_t i = 0; i < files.size(); ++i)
        output.recordingPaths[i] = files[i].first;
    return {};
}

/// Creates the --save folder and checks that it is writable, so that an error shows before the lengthy drill.
Status prepareRecordingFolder(const std::string& folder)
{
    if (!QDir().mkpath(QString::fromStdString(folder)))
        return fail(ErrorKind::Io, "--save: cannot make the folder " + folder);
    return checkOutputFile(folder + "/finding.halab", OutputKind::Recording);
}

/// Returns the line that ends the text report with a command to run next, or an empty string if there is none.
std::string suggestAfterDrill(
    const DrillArguments& request, const verdict::DrillInput& input, const DrillOutput& output)
{
    const std::string& deployment = request.fileOptions.deploymentName;
    const std::string command = "halab drill " +
        (input.lab ? quotedForShell(request.inputs.front()) : input.source.options.arguments) +
        (deployment.empty() ? "" : " --deployment=" + quotedForShell(deployment)) +
        (request.timing.empty() ? "" : " --timing=" + quotedForShell(request.timing));
    if (std::string pair = suggestPair(input.source); !pair.empty() || input.source.deployment.isRunning)
        return pair;
    if (!groupOpenFindings(output).empty())
        return output.recordingPaths.empty() ? "To watch it happen: " + command + " --save=findings\n" : "";
    return output.defaultExitCode() == exitPass && output.options.simultaneousFailures == 1
        ? "To try two failures at once: " + command + " --failures=2\n"
        : "";
}

int runDrill(const DrillArguments& request)
{
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    auto input = readDrillInput(disk, request);
    if (!input)
        return reportDrillError(input.error().toString());
    const auto accepted = readAcceptedFile(disk, request.inputs);
    if (!accepted)
        return reportDrillError(accepted.error().toString());
    if (const auto status =
            request.recordingFolder.empty() ? Status() : prepareRecordingFolder(request.recordingFolder);
        !status)
        return reportDrillError(status.error().toString());
    const auto& servers = input->source.deployment.servers;
    const auto firstPrometheus =
        std::ranges::find(servers, deploy::ServerKind::Prometheus, &deploy::DeployedServer::kind);
    const auto defaultLocation =
        firstPrometheus == servers.end() ? SourceLocation{.file = request.inputs.front()} : firstPrometheus->location;

    input->isAcceptedInCheck = [&, source = input->source](const lint::CheckFinding& finding) {
        const auto pathOf = [&](const std::string& name) { return accepted->relativePath(disk, name); };
        return lint::applyAcceptEntries(accepted->entries, {finding}, {.input = source, .relativePathOf = pathOf})
            .findings.empty();
    };

    watchInterrupt();
    verdict::DeploymentDrill drill(std::move(*input), request.options);
    const auto progress = [&] {
        showDrillProgress(
            drill.completedRunCount(), drill.runCount(), drill.isAnalyzing() ? "runs; looking for causes" : "runs");
    };
    progress();
    drill.finish(progress, wasInterrupted);
    DrillOutput output{.result = drill.result(),
        .options = request.options,
        .defaultLocation = defaultLocation,
        .isInterrupted = wasInterrupted(),
        .isVerbose = request.isVerbose,
        .failOn = request.failOn == "lost"   ? DrillFailOn::Lost
            : request.failOn == "incomplete" ? DrillFailOn::Incomplete
                                             : DrillFailOn::Finding,
        .brokenFiles = drill.input().source.errors};
    markAcceptedFindings(disk, *accepted, request, drill.input(), output);
    const auto scenario = drill.scenario();
    const auto saved = request.recordingFolder.empty() || !scenario
        ? Status()
        : saveRecordings(*scenario, request.recordingFolder, output);
    if (request.format == "text")
        terminal::page(
            output.render(request.format) + (scenario ? suggestAfterDrill(request, drill.input(), output) : ""));
    else
        terminal::verbatim(output.render(request.format));
    const int code = output.exitCode();
    if (code == exitUnknown && output.isInterrupted)
        reportDrillError("interrupted");
    else if (code != exitPass && output.result.report.outcome == drill::DrillReport::Outcome::NothingFound)
        reportDrillError("not everything was tried and judged, as --fail-on=incomplete requires");
    else if (code != exitPass && (request.format != "text" || !terminal::columns())) // else it stands just above
        reportDrillError(escapeLineForDisplay(output.result.report.headline));
    if (!scenario && !output.isInterrupted && !drill.input().lab && !drill.input().source.deployment.isRunning)
        terminal::errorPage("Try: " + suggestNextCommand(drill.input().source, {}) + "\n");
    if (!saved)
        reportDrillError(saved.error().toString());
    return saved || code != exitPass ? code : exitUnknown;
}

} // namespace

int drillDeployment(const Arguments& arguments)
{
    using namespace std::chrono_literals;
    DrillArguments request;
    auto& options = request.options;
    long long failures = 1, seed = 1, cores = 0;
    std::string shard = "1/1";
    std::vector<std::string> formats;
    formats.reserve(lint::outputFormats.size());
    for (const auto& format : lint::outputFormats)
        formats.emplace_back(format.name);
    Flags flags("halab drill", drillDescription);
    flags.integer("failures", failures, 1, 2, "How many failures at once: 1, or 2 to try pairs of them as well.");
    flags.prometheusDuration(
        "within", options.allowedDelay, "How much later than without a failure a notification may arrive.");
    flags.choice("format", request.format, formats,
        "Output format: for people, for scripts, for code scanning, for GitHub, or as a test report.");
    flags.choice("fail-on", request.failOn, {"lost", "finding", "incomplete"},
        "When to fail: only if alerts are lost without any failure, or on any finding, or also if a run was left out "
        "or a promise is not judged.");
    flags.boolean("verbose", request.isVerbose,
        "Also print each finding's timeline, the table of all failures, and what was assumed and not tried.");
    flags.string("save", request.recordingFolder,
        "Write a recording of each finding into this folder. The window and the web app open them.");
    flags.integer("seed", seed, 0, std::numeric_limits<int>::max(), "The same input and seed give the same report.");
    flags.prometheusDuration(
        "budget", options.timeBudget, "End after this time, such as 5m, and say what was not tried. 0s: no limit.");
    flags.string("shard", shard, "I/N: do only part I of N, to split a drill among the jobs of a pipeline.");
    flags.integer("cores", cores, 0, maxConcurrentBranches, "How many runs at once. 0: one for each core.");
    flags.string("timing", request.timing,
        "For a lab: its timing, such as workshop or classroom. Default: its first; for a cluster, none.");
    request.queryOptions.registerFlags(flags);
    request.fileOptions.registerFlags(flags);
    flags.arguments("PATH", request.inputs,
        "Folders and files, - for rendered files on standard input, a lab, or the addresses of running servers. "
        "Without a path: the current folder.");
    addLabCompletions(flags, request.inputs, arguments);
    if (const auto code = parseOrPrintUsage("halab drill", flags, arguments))
        return *code;
    if (const auto status = parseShardFlag(shard, options); !status)
        return reportDrillError(status.error().toString());
    if (options.allowedDelay < 1s || options.allowedDelay > 5min)
        return reportDrillError("--within must be from 1s to 5m");
    options.simultaneousFailures = static_cast<int>(failures);
    options.seed = static_cast<std::uint64_t>(seed);
    options.cores = static_cast<std::size_t>(cores);
    if (request.inputs.empty())
        request.inputs.emplace_back(".");
    return runDrill(request);
}

} // namespace halab::app
