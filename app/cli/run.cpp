// halab run LAB: plays a lab on the command line.

#include "base/flags.h"
#include "base/i18n.h"
#include "cli/commands.h"
#include "cli/console/lab_console.h"
#include "cli/console/run_history.h"
#include "cli/demo_flags.h"
#include "cli/lab_play.h"
#include "cli/lesson/lesson_loop.h"
#include "cli/operate/server_query.h"
#include "cli/progress.h"
#include "cli/verify_link.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/labs/cluster_folder.h"
#include "common/labs/lab_opening.h"
#include "common/language.h"
#include "common/link_file.h"
#include "common/open_cluster.h"
#include "common/output/output_file.h"
#include "common/recording_file.h"
#include "common/talk/talk.h"
#include "common/terminal.h"
#include "lab/recording/resume_recording.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <optional>
#include <unistd.h>
#include <utility>

namespace halab::app {

namespace {

int reportRunError(const std::string& message) { return reportCommandError("halab run", message); }

/// Returns the folder of the lab to run. If `names` holds deployment files or server addresses instead of a lab, first
/// generates a lab from them. `notes` then receives remarks about the generated lab.
Result<std::string> resolveLabFolder(const std::vector<std::string>& names, const ServerQueryOptions& queryOptions,
    const DeploymentFileOptions& fileOptions, convert::ClusterNotes& notes)
{
    if (observe::hasHttpScheme(names.front()))
        return copyRunningCluster(names, queryOptions, notes);
    auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    const bool isPath = names.size() > 1 || isReadablePath(names.front());
    if (!lab && !isPath)
        return std::unexpected(suggestTrack(names.front(), lab.error()));
    return lab ? lab : openAsCluster(names, &notes, fileOptions);
}

Status saveSessionRecording(lab::Session& session, const std::string& path)
{
    const auto recording = session.recording({});
    HALAB_TRY(recording);
    return writeOutputFile(path, OutputKind::Recording, *recording);
}

/// Opens the recording to resume if `names` is a single recording file. Returns nullptr otherwise.
Result<std::unique_ptr<lab::Recording>> openRecordingArgument(const std::vector<std::string>& names)
{
    const auto path = QString::fromStdString(names.size() == 1 ? names.front() : std::string());
    QFile file(path);
    const bool isRecording = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
        lab::looksLikeRecording(file.read(qint64(lab::recordingPrefixBytes)).toStdString());
    if (!isRecording)
        return nullptr;
    auto recording = openRecording(names.front());
    HALAB_TRY(recording);
    HALAB_TRY(lab::journalOf(*recording));
    return std::make_unique<lab::Recording>(std::move(*recording));
}

/// Writes the recording's lab files into `folder` and returns the lab's path.
Result<std::string> extractRecordedLab(const lab::Recording& recording, const QTemporaryDir& folder)
{
    const auto machine = makeMachineHost();
    return lab::extractRecordedLab(machine->host().disk(), folder.path().toStdString(), recording.lab);
}

/// Prints why the LessonController declines a request, and stores the error of a failed run and the run's history.
class ConsoleListener final : public lab::LessonController::Listener {
public:
    void onRunOpening() override { history.clear(); }
    void onRunFailed(const Error& error) override { failure = std::unexpected(error); }
    void onRequestRejected(const std::string& reason) override { terminal::lines("", reason); }

    Status failure;
    RunHistory history;
};

/// Plays the lab with piped or scripted commands. Restarting a step starts a new run.
Result<PlayResult> playWithConsole(lab::LessonController& controller, const ConsoleListener& listener,
    Progress& progress, CommandReader lines, const std::string& ownFolder)
{
    const bool isInteractive = !lines.isScript();
    LabConsole console(controller, listener.history, std::move(lines), ownFolder);
    if (isInteractive)
        terminal::line(console.helpText());
    if (isInteractive && controller.run()->world().kind() == "simulated")
        terminal::line("Lab time passes only while you wait. Type wait 5m, for example.");
    for (;;) {
        auto result = play(*controller.run(),
            {.between =
                    [&](lab::Session&) {
                        progress.update();
                        return !terminal::hasOutputFailed() && console.processInput();
                    },
                .patience = [&] { return console.maxPollDelay(); }});
        HALAB_TRY(console.scriptStatus());
        if (wasInterrupted() && !isInteractive && result.code == exitPass) {
            result.code = exitUnknown;
            result.why = "interrupted before the end of the script";
        }
        if (console.cluster().hasDraft())
            terminal::line("Your unsaved changes are kept in a draft. Run this cluster on a terminal to restore them.");
        if (wasInterrupted() || !controller.needsNewRun())
            return result;
        progress.leave();
        controller.processRequests();
        HALAB_TRY(listener.failure);
        if (controller.run()->world().speed() <= 0) // A replayed run starts paused, for the sake of the GUI.
            controller.run()->run(1, lab::RunUntil::Nothing);
        progress.goOn(*controller.run());
    }
}

PlayResult playSolution(lab::Session& session, Progress& progress)
{
    return play(session, {.solve = true, .between = [&](lab::Session&) {
                              progress.update();
                              return !terminal::hasOutputFailed();
                          }});
}

const char* runVerdictText(ExitCode code)
{
    return code == exitPass ? "Passed." : code == exitFail ? "Not passed." : "Could not be judged.";
}

/// Returns why the run did not pass, for callers such as scripts that read only standard error.
std::string formatRunFailure(const PlayResult& result)
{
    const auto verdict = std::string(result.code == exitFail ? "not passed" : "could not be judged");
    return verdict + ": " +
        (result.why.empty()
                ? std::to_string(result.guide.score) + " of " + std::to_string(result.guide.scoreMax) + " points"
                : result.why);
}

} // namespace

int runLab(const Arguments& arguments)
{
    lab::SessionOptions options;
    options.headless = true;
    bool solve = false;
    std::string language = "en";
    long long seed = 0;
    std::string recordingPath, script;
    std::vector<std::string> labs;
    Flags flags("halab run",
        "Plays a lab on the command line. On a terminal, it is a lesson with a prompt, which shares its progress with "
        "the "
        "window. A lab without steps is a cluster that runs until you type quit; with --solve "
        "it ends as soon as all nodes are ready. Exit code: 0 passed, 1 not passed, 2 could not be judged.");
    flags.choice("runtime", options.runtime, {"loopback", "simulated", "binaries"},
        "loopback uses real sockets on this machine, simulated uses virtual time that passes while you wait, binaries "
        "runs the real Prometheus and "
        "Alertmanager.");
    flags.number("speed", options.speed, lab::speedMin, lab::speedMax,
        "How fast lab time runs on the loopback runtime, 0.1 to 50. Without it, --demo skips idle time.");
    flags.integer("seed", seed, 0, lab::seedMax,
        "Seed for random choices, and the number of an incident. 0: the lab's own seed.");
    flags.string("timing", options.timing,
        "One of the lab's timings, such as workshop or classroom. Empty: classroom for a lesson on a terminal, "
        "a track or several labs, "
        "otherwise the lab's first one.");
    std::string part;
    flags.choice("part", part, {lab::labPartNames.begin(), lab::labPartNames.end()},
        "The version of a lab on the main path: long has all guided steps, short ends with a goal, goal is only that, "
        "and review is the goal with other names. Empty: short for a lesson on a terminal and for a demo, otherwise "
        "long.");
    flags.choice("language", language, languageCodes(), "Language of the lab's texts and of the events.");
    flags.boolean("solve", solve, "Play the lab's own solution instead of waiting for you.");
    DemoFlags demoFlags;
    demoFlags.registerFlags(flags);
    flags.string("script", script,
        "Read the commands from this file (- for standard input), one a line, such as machine.off a, fire DiskFull or "
        "wait 5m. They begin "
        "when the lab is ready. The run ends after the last one, or with exit code 2 at one that is refused.");
    flags.string("record", recordingPath,
        "Save the run to this file when it ends. halab replay, halab report and halab grade --recording read it.");
    LabAccessFlags accessFlags;
    accessFlags.registerFlags(flags);
    ServerQueryOptions queryOptions;
    queryOptions.registerFlags(flags);
    DeploymentFileOptions fileOptions;
    fileOptions.registerFlags(flags);
    flags.arguments("LAB", labs,
        "The name of a lab, the number of an exercise, a lab's folder or its lab.yaml. Or files and folders that "
        "describe your own cluster, or the "
        "addresses of "
        "running servers, which are copied. Or a recording of a simulated run, which continues where it was saved. Or "
        "a "
        "link, which is played as it says and compared with its maker's run: exit code 0 the same, 1 different. "
        "With --demo, --slides or --present, a track (main, hour, half-day, two-days) or several labs make one talk.");
    addLabCompletions(flags, labs);
    const double defaultSpeed = std::exchange(options.speed, 0); // the flag cannot be 0
    if (const auto code = parseOrPrintUsage("halab run", flags, arguments))
        return *code;
    const bool hasSpeed = options.speed > 0;
    options.speed = hasSpeed ? options.speed : defaultSpeed;
    const bool isLesson = !solve && script.empty() && canPlayAtPrompt();
    options.part = part.empty() && (isLesson || demoFlags.isSet()) ? lab::LabPart::Short : lab::labPartNamed(part);
    if (labs.empty())
        return reportRunError("name a LAB, try --help");
    if (const auto link = labs.size() == 1 ? linkFromArgument(labs.front()) : std::nullopt) {
        applyLanguage(resolveLanguage(QString::fromStdString(language)));
        return verifyLink("halab run", *link);
    }
    const auto recorded = openRecordingArgument(labs);
    if (!recorded)
        return reportRunError(recorded.error().toString());
    if (solve && !script.empty())
        return reportRunError("use either --solve or --script; a script can say solve");
    if (demoFlags.isSet() && (solve || !script.empty() || !recordingPath.empty() || *recorded))
        return reportRunError(
            "--demo, --slides and --present play a lab from its start, without --solve, --script or a recording");
    // A continued recording may replace itself, because the new one contains the whole run.
    auto inputs = *recorded ? std::vector<std::string>() : labs;
    inputs.push_back(script);
    options.seed = static_cast<std::uint64_t>(seed);
    accessFlags.applyTo(options);
    if (const auto status = demoFlags.validate(inputs, options); !status)
        return reportRunError(status.error().toString());
    auto lines = script.empty() ? Result<CommandReader>() : CommandReader::fromScript(script);
    if (!lines)
        return reportRunError(lines.error().toString());
    if (const auto status =
            recordingPath.empty() ? Status{} : checkOutputFile(recordingPath, OutputKind::Recording, inputs);
        !status)
        return reportRunError(status.error().toString()); // Fail before the run rather than after it.
    options.records = !recordingPath.empty();
    if (language != "en")
        applyLanguage(resolveLanguage(QString::fromStdString(language)));
    if (demoFlags.isSet() && namesTalk(labs))
        return demoFlags.run(labs, options, language, !hasSpeed);
    if (!isReadablePath(labs.front()) && namesTalk(labs))
        return reportRunError("a track or several labs make a talk; add --present, --slides=FILE or --demo");
    convert::ClusterNotes notes;
    std::optional<QTemporaryDir> extractionFolder; // Created only if needed, because a killed process leaves it behind.
    if (*recorded &&
        !extractionFolder.emplace(QDir::temp().filePath(QStringLiteral("halab-recording-XXXXXX"))).isValid())
        return reportRunError(extractionFolder->errorString().toStdString());
    const auto folder = extractionFolder ? extractRecordedLab(**recorded, *extractionFolder)
                                         : resolveLabFolder(labs, queryOptions, fileOptions, notes);
    if (!folder)
        return reportRunError(folder.error().toString());
    if (!notes.empty())
        terminal::line(I18n::tr("What is different here, and which faults are kept:"));
    for (const auto& note : notes)
        terminal::line("- " + note.text);
    if (demoFlags.isSet())
        return demoFlags.run({*folder}, options, language, !hasSpeed);
    options.labFolder = *folder;
    options.solveCounts = solve;
    watchInterrupt();
    printLabAccessNotice(options);
    const auto openRun = [&](const lab::SessionOptions& runOptions) {
        return *recorded ? lab::resumeRecordingAt(**recorded, (*recorded)->result.at, runOptions)
                         : lab::journal::open(runOptions);
    };
    const auto saveRecording = [&](lab::Session& run) {
        return recordingPath.empty() ? Status{} : saveSessionRecording(run, recordingPath);
    };
    options.controls = lab::Controls::Terminal;
    const auto ownFolder = !*recorded && isOwnClusterFolder(*folder) ? *folder : std::string();
    if (isLesson) {
        const auto code = playAtPrompt({.options = options,
            .name = labs.front(),
            .ownFolder = ownFolder,
            .sharesProgress = !*recorded,
            .hasChosenPart = !part.empty(),
            .open = openRun,
            .onEnd = saveRecording});
        return code ? *code : reportRunError(code.error().toString());
    }
    ConsoleListener listener;
    if (!solve)
        options.listener = [&listener](const Event& event) { listener.history.add(event); };
    auto session = openRun(options);
    if (!session)
        return reportRunError(session.error().toString());
    lab::LessonController controller(listener);
    controller.adopt(std::move(*session), options);
    Progress progress(*controller.run(), isatty(STDOUT_FILENO) == 1);
    progress.begin();
    const auto played = solve ? playSolution(*controller.run(), progress)
                              : playWithConsole(controller, listener, progress, std::move(*lines), ownFolder);
    if (!played)
        return reportRunError(played.error().toString());
    const auto& result = *played;
    progress.end();
    if (const auto status = saveRecording(*controller.run()); !status)
        return reportRunError(status.error().toString());
    if (solve && *recorded && !(*recorded)->lab.solveCounts && !controller.run()->exercise().isCluster())
        terminal::line("Solved steps earn no points, because this run was recorded without --solve.");
    if (!result.why.empty())
        terminal::lines("", result.why);
    if (controller.run()->exercise().isCluster() && result.code == exitPass)
        terminal::line(solve ? "The cluster is ready." : "The cluster has stopped.");
    else
        terminal::line(runVerdictText(result.code));
    // A failure to write the output ends the run. That failure is reported separately, on exit.
    if (result.code != exitPass && !terminal::hasOutputFailed())
        reportRunError(formatRunFailure(result));
    return result.code;
}

} // namespace halab::app
