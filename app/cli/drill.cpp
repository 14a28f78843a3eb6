// halab drill PATH…: tries each failure on a simulated copy of a deployment, and reports which promises break.

#include "base/flags.h"
#include "base/text.h"
#include "check/formats.h"
#include "cli/asking.h"
#include "cli/check_output.h"
#include "cli/commands.h"
#include "cli/drill_output.h"
#include "cli/lab_play.h"
#include "common/data_folder.h"
#include "common/report_file.h"
#include "common/terminal.h"
#include "deploy/paths.h"
#include "host/branches.h"
#include "host/world.h"
#include "lab/live/drill_recording.h"
#include "running/twin.h"

#include <QDir>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <limits>
#include <set>
#include <unistd.h>

namespace halab::app {

namespace drill_command {

constexpr char about[] =
    "Finds the failure that loses your alert. It runs a simulated copy of your Prometheus servers and Alertmanagers "
    "once without a failure, and then with each failure at each moment that matters. It judges six promises: notified, "
    "in-time, once, truthful, silenced and noticed. It reads what halab check reads. Running servers are only read, "
    "and no notification leaves the simulation. Ctrl+C prints what is known. To accept a finding, list its name in "
    ".halab.yaml. Exit code: 0 nothing avoidable was found, 1 an avoidable promise is broken, 2 nothing could be "
    "judged.";

struct Request {
    /// Paths, a lab name, or addresses of running servers.
    std::vector<std::string> names;
    std::string format = "text", timing, saveTo;
    AskingOptions asking;
    lab::drill::Options options;
};

int complain(const std::string& message)
{
    terminal::error("halab drill", message);
    return exitUnknown;
}

Status readShard(std::string_view text, lab::drill::Options& options)
{
    constexpr std::size_t shardsMax = 1000;
    const auto read = [](std::string_view digits, std::size_t& out) {
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), out);
        return error == std::errc() && end == digits.data() + digits.size() && out >= 1 && out <= shardsMax;
    };
    const auto parts = splitAt(text, '/');
    if (parts.size() != 2 || !read(parts[0], options.shard) || !read(parts[1], options.shards) ||
        options.shard > options.shards)
        return fail(ErrorKind::InvalidInput,
            "--shard must be I/N, such as 2/4, with I from 1 to N and N at most " + std::to_string(shardsMax));
    return {};
}

Result<deploy::Subject> readServers(const Request& request)
{
    const auto seen = askServers(request.names, request.asking);
    HALAB_TRY(seen);
    const auto& servers = seen->observation.servers;
    if (std::ranges::none_of(servers, &running::SeenServer::answered))
        return fail(ErrorKind::Network,
            joined(servers, "\n", [](const auto& one) { return one.address.text() + ": " + one.trouble; }));
    if (!seen->unasked.empty())
        terminal::errorPage(
            "Not asked, although they belong to the cluster (--follow asks them):\n" + listOf(seen->unasked));
    auto subject = running::subjectOf(seen->observation);
    HALAB_TRY(subject);
    for (const auto& one : seen->unasked)
        subject->notRead.push_back(one.address.text() + " was not asked, so the drill runs without it.");
    return subject;
}

Result<deploy::Subject> readSubject(const Disk& disk, const Request& request)
{
    const auto& names = request.names;
    if (const auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {}))
        return deploy::subjectOfLab(disk, *lab, request.timing);
    if (!request.timing.empty())
        return fail(ErrorKind::InvalidInput, "--timing is for labs, and " + names.front() + " is no lab");
    if (std::ranges::any_of(names, isMeantAsAddress))
        return readServers(request);
    auto files = deploy::collectFiles(disk, names);
    HALAB_TRY(files);
    deploy::addNamedFiles(disk, std::nullopt, *files);
    const auto reading = deploy::readDeployment(std::move(*files));
    auto subject = deploy::subjectOf(reading);
    for (const Error& error : reading.errors)
        if (subject || error.toString() != subject.error().toString())
            complain(error.toString());
    return subject;
}

void showProgress(std::size_t done, std::size_t all, const std::string& what)
{
    constexpr std::size_t columns = 24;
    const auto filled = all == 0 ? 0 : std::min(columns, columns * done / all);
    if (::isatty(STDERR_FILENO) != 0)
        terminal::liveError("[" + std::string(filled, '#') + std::string(columns - filled, '.') + "] " +
            std::to_string(done) + " of " + std::to_string(all) + " " + what);
}

/// Records in `output` which findings .halab.yaml accepts, and warns about entries that match no finding.
void takeAccepted(const Disk& disk, const AcceptedFile& file, const Request& request, DrillOutput& output)
{
    using deploy::lint::isMeantBy;
    const auto& report = output.drilled.report;
    for (const auto& entry : file.entries) {
        const auto isAt = [&](const std::string& name) { return isMeantBy(entry.path, file.pathOf(disk, name)); };
        const bool isEverywhere = entry.path.empty() || std::ranges::all_of(request.names, isAt);
        bool isUsed = false;
        for (std::size_t i = 0; i < report.findings.size() && !entry.drill.empty(); ++i) {
            const auto* cause = output.drilled.causeOf(i);
            const bool isThere =
                isEverywhere || (cause && !cause->places.empty() && isAt(cause->places.front().place.file));
            if (!isThere || report.findings[i].isUnavoidable() || !isMeantBy(entry.drill, report.findings[i].id))
                continue;
            output.accepted.emplace(i, entry.reason);
            isUsed = true;
        }
        if (!entry.drill.empty() && !isUsed && isEverywhere && report.isComplete && request.options.shards == 1)
            complain(
                deploy::lint::compilerPlace(entry.place) + ": this drill has no finding " + entry.drill + " to accept");
    }
}

/// Returns a file name such as "notified-kill-prometheus-1.halab" and reserves it in `usedNames`. A finding gets the
/// same name in every drill.
std::string fileNameFor(std::string id, std::set<std::string>& taken)
{
    constexpr std::size_t lettersMax = 120;
    id.resize(std::min(id.size(), lettersMax));
    std::ranges::replace_if(
        id, [](unsigned char c) { return c > 127 || std::isalnum(c) == 0; }, '-');
    std::string name = id;
    for (int number = 2; !taken.insert(name).second; ++number)
        name = id + "-" + std::to_string(number);
    return name + ".halab";
}

Status saveRecordings(const lab::drill::Scenario& scenario, const std::string& folder, DrillOutput& output)
{
    const auto& findings = output.drilled.report.findings;
    std::set<std::string> taken;
    std::vector<std::pair<std::string, std::string>> files; // Path and content of each recording.
    for (std::size_t i = 0; i < findings.size(); ++i) {
        showProgress(i, findings.size(), "recordings");
        const auto step = beginRecording(scenario, findings[i].run, findings[i].headline);
        std::optional<Result<std::string>> bytes;
        while (!bytes && !wasInterrupted())
            bytes = step();
        if (!bytes)
            return fail(ErrorKind::Io, "interrupted, so no recording was saved");
        HALAB_TRY(*bytes);
        files.emplace_back(deploy::pathFrom(folder, fileNameFor(findings[i].id, taken)), std::move(**bytes));
    }
    FileChanges changes;
    for (const auto& [path, content] : files)
        changes.files[path] = {content};
    HALAB_TRY(makeMachineHost()->host().disk().apply(changes));
    for (std::size_t i = 0; i < files.size(); ++i)
        output.recordings[i] = files[i].first;
    return {};
}

/// Creates the --save folder and checks that it is writable, so that an error shows before the lengthy drill.
Status prepareFolder(const std::string& folder)
{
    if (!QDir().mkpath(QString::fromStdString(folder)))
        return fail(ErrorKind::Io, "--save: cannot make the folder " + folder);
    return checkReportFile(folder + "/finding.halab");
}

int run(const Request& request)
{
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    auto subject = readSubject(disk, request);
    if (!subject)
        return complain(subject.error().toString());
    const auto accepted = readAcceptedFile(disk, request.names);
    if (!accepted)
        return complain(accepted.error().toString());
    if (const auto status = request.saveTo.empty() ? Status() : prepareFolder(request.saveTo); !status)
        return complain(status.error().toString());
    const auto& servers = subject->reading.deployment.servers;
    const auto first = std::ranges::find(servers, deploy::Kind::Prometheus, &deploy::Server::kind);
    const auto place = first == servers.end() ? deploy::Place{.file = request.names.front()} : first->place;

    watchInterrupt();
    deploy::DeploymentDrill drill(std::move(*subject), request.options);
    const auto progress = [&] {
        showProgress(drill.runsDone(), drill.runs(), drill.isExplaining() ? "runs; looking for causes" : "runs");
    };
    progress();
    drill.finish(progress, wasInterrupted);
    DrillOutput output{
        .drilled = drill.result(), .options = request.options, .place = place, .isInterrupted = wasInterrupted()};
    takeAccepted(disk, *accepted, request, output);
    const auto scenario = drill.scenario();
    const auto saved =
        request.saveTo.empty() || !scenario ? Status() : saveRecordings(*scenario, request.saveTo, output);
    terminal::page(output.printed(request.format));
    const int code = output.exitCode();
    if (code != exitPass)
        complain(code == exitUnknown && output.isInterrupted ? "interrupted" : output.drilled.report.headline);
    if (!saved)
        complain(saved.error().toString());
    return saved || code != exitPass ? code : exitUnknown;
}

} // namespace drill_command

int drillDeployment(const Arguments& arguments)
{
    using drill_command::complain;
    using namespace std::chrono_literals;
    drill_command::Request request;
    auto& options = request.options;
    long long failures = 1, seed = 1, cores = 0;
    std::string shard = "1/1";
    std::vector<std::string> formats;
    formats.reserve(deploy::lint::formats.size());
    for (const auto& one : deploy::lint::formats)
        formats.emplace_back(one.name);
    Flags flags("halab drill", drill_command::about);
    flags.integer("failures", failures, 1, 2, "How many failures at once: 1, or 2 to try pairs of them as well.");
    flags.prometheusDuration(
        "within", options.within, "How much later than without a failure a notification may arrive.");
    flags.choice("format", request.format, formats,
        "Output format: for people, for scripts, for code scanning, for GitHub, or as a test report.");
    flags.string("save", request.saveTo,
        "Write a recording of each finding into this folder. The window and the web page open them.");
    flags.integer("seed", seed, 0, std::numeric_limits<int>::max(), "The same input and seed give the same report.");
    flags.prometheusDuration(
        "budget", options.budget, "End after this time, such as 5m, and say what was not tried. 0s: no limit.");
    flags.string("shard", shard, "I/N: do only part I of N, to split a drill among the jobs of a pipeline.");
    flags.integer("cores", cores, 0, branchesAtOnceMax, "How many runs at once. 0: one for each core.");
    flags.string("timing", request.timing, "For a lab: its timing, such as workshop or classroom. Default: its first.");
    request.asking.bindTo(flags);
    flags.arguments("PATH", request.names,
        "Folders and files of one deployment, a lab, or the addresses of running servers. Without a path: the current "
        "folder.");
    if (const auto status = flags.parse(arguments); !status)
        return complain(status.error().toString() + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return exitPass;
    }
    if (const auto status = drill_command::readShard(shard, options); !status)
        return complain(status.error().toString());
    if (options.within < 1s || options.within > 5min)
        return complain("--within must be from 1s to 5m");
    options.failures = static_cast<int>(failures);
    options.seed = static_cast<std::uint64_t>(seed);
    options.cores = static_cast<std::size_t>(cores);
    if (request.names.empty())
        request.names.emplace_back(".");
    return drill_command::run(request);
}

} // namespace halab::app
