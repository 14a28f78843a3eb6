// halab run LAB: plays a lab on the command line.

#include "base/flags.h"
#include "base/words.h"
#include "cli/asking.h"
#include "cli/commands.h"
#include "cli/lab_console.h"
#include "cli/lab_play.h"
#include "cli/progress.h"
#include "cli/tell_link.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/lab_opening.h"
#include "common/language.h"
#include "common/link_file.h"
#include "common/open_cluster.h"
#include "common/recording_file.h"
#include "common/report_file.h"
#include "common/terminal.h"
#include "lab/recording/go_on.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <optional>
#include <unistd.h>

namespace halab::app {

namespace run_detail {

int complain(const std::string& message)
{
    terminal::error("halab run", message);
    return exitUnknown;
}

/// Returns the lab folder to run: that of the named lab, or one generated from deployment files or from running
/// servers.
Result<std::string> folderFor(
    const std::vector<std::string>& names, const AskingOptions& asking, std::vector<std::string>& notes)
{
    if (running::isAddress(names.front()))
        return copyServers(names, asking, notes);
    auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    const bool isPath = names.size() > 1 || QFileInfo::exists(QString::fromStdString(names.front()));
    return lab || !isPath ? lab : openAsCluster(names, &notes);
}

Status save(lab::Session& session, const std::string& path)
{
    const auto recording = session.recording({});
    HALAB_TRY(recording);
    return writeReportFile(path, *recording);
}

/// Opens the recording to resume if `names` is a single recording file. Returns nullptr otherwise.
Result<std::unique_ptr<lab::Recording>> recordingIn(const std::vector<std::string>& names)
{
    const auto path = QString::fromStdString(names.size() == 1 ? names.front() : std::string());
    QFile file(path);
    const bool isOne = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
        lab::looksLikeRecording(file.read(qint64(lab::beginBytes)).toStdString());
    if (!isOne)
        return nullptr;
    auto recording = openRecording(names.front());
    HALAB_TRY(recording);
    HALAB_TRY(lab::journalOf(*recording));
    return std::make_unique<lab::Recording>(std::move(*recording));
}

/// Writes the recording's lab files into `folder` and returns the lab's path.
Result<std::string> layOut(const lab::Recording& recording, const QTemporaryDir& folder)
{
    const auto machine = makeMachineHost();
    return lab::layOutLab(machine->host().disk(), folder.path().toStdString(), recording.lab);
}

/// Prints why the LessonController declines a request, and stores the error of a failed run.
class Terminal final : public lab::Pilot::Listener {
public:
    void runFailed(const Error& error) override { failure = tl::unexpected(error); }
    void declined(const std::string& why) override { terminal::lines("", why); }

    Status failure;
};

/// Plays the lab with typed or scripted commands. Restarting a step starts a new run.
Result<PlayResult> playByHand(lab::Pilot& pilot, const Terminal& told, Progress& progress, TypedLines lines)
{
    const bool isTyped = !lines.isScript();
    LabConsole console(pilot, std::move(lines));
    if (isTyped)
        terminal::line(LabConsole::help(pilot.run()->exercise().isCluster()));
    if (isTyped && pilot.run()->world().kind() == "simulated")
        terminal::line("Lab time passes only while you wait. Type wait 5m, for example.");
    for (;;) {
        auto result = play(*pilot.run(),
            {.between =
                    [&](lab::Session&) {
                        progress.update();
                        return !terminal::isLost() && console.attend();
                    },
                .patience = [&] { return console.patience(); }});
        HALAB_TRY(console.outcome());
        if (wasInterrupted() || !pilot.needsNewRun())
            return result;
        progress.leave();
        pilot.attend();
        HALAB_TRY(told.failure);
        if (pilot.run()->world().speed() <= 0) // A replayed run starts paused, as the GUI needs it.
            pilot.run()->run(1, lab::RunUntil::Nothing);
        progress.goOn(*pilot.run());
    }
}

PlayResult playSolved(lab::Session& session, Progress& progress)
{
    return play(session, {.solve = true, .between = [&](lab::Session&) {
                              progress.update();
                              return !terminal::isLost();
                          }});
}

const char* verdictText(ExitCode code)
{
    return code == exitPass ? "Passed." : code == exitFail ? "Not passed." : "Could not be judged.";
}

/// Returns why the run did not pass, for callers such as scripts that read only standard error.
std::string whyNot(const PlayResult& result)
{
    const auto verdict = std::string(result.code == exitFail ? "not passed" : "could not be judged");
    return verdict + ": " +
        (result.why.empty()
                ? std::to_string(result.guide.score) + " of " + std::to_string(result.guide.scoreMax) + " points"
                : result.why);
}

} // namespace run_detail

int runLab(const Arguments& arguments)
{
    lab::SessionOptions options;
    options.headless = true;
    bool solve = false;
    std::string language = "en";
    long long seed = 0;
    std::string record, script;
    std::vector<std::string> labs;
    Flags flags("halab run",
        "Plays a lab on the command line. A lab without steps is a cluster that runs until you type quit; with --solve "
        "it ends as soon as all nodes are ready. Exit code: 0 passed, 1 not passed, 2 could not be judged.");
    flags.choice("runtime", options.runtime, {"loopback", "simulated", "binaries"},
        "loopback uses real sockets on this machine, simulated uses virtual time that passes while you wait, binaries "
        "runs the real Prometheus and "
        "Alertmanager.");
    flags.number("speed", options.speed, lab::speedMin, lab::speedMax,
        "How fast lab time runs on the loopback runtime, 0.1 to 50.");
    flags.integer("seed", seed, 0, lab::seedMax, "Seed for random choices. 0: the lab's own seed.");
    flags.string("timing", options.timing,
        "One of the lab's timings, such as workshop or classroom. Empty: the lab's first one.");
    flags.choice("language", language, languageCodes(), "Language of the lab's texts and of the events.");
    flags.boolean("solve", solve, "Play the lab's own solution instead of waiting for you.");
    flags.string("script", script,
        "Read the commands from this file, one a line, such as machine.off a, fire DiskFull or wait 5m. They begin "
        "when the lab is ready. The run ends after the last one, or with exit code 2 at one that is refused.");
    flags.string("record", record,
        "Save the run to this file when it ends. halab replay, halab report and halab grade --recording read it.");
    OpeningFlags opening;
    opening.bindTo(flags);
    AskingOptions asking;
    asking.bindTo(flags);
    flags.arguments("LAB", labs,
        "The name of a lab, its folder or its lab.yaml. Or files and folders that describe your own cluster, or the "
        "addresses of "
        "running servers, which are copied. Or a recording of a simulated run, which continues where it was saved. Or "
        "a "
        "link, which is played as it says and compared with its maker's run: exit code 0 the same, 1 different.");
    offerLabs(flags, labs);
    if (const auto status = flags.parse(arguments); !status)
        return run_detail::complain(status.error().toString() + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (labs.empty())
        return run_detail::complain("name a LAB, try --help");
    if (const auto link = labs.size() == 1 ? linkNamedBy(labs.front()) : std::nullopt) {
        speak(languageFor(QString::fromStdString(language)));
        return tellLink("halab run", *link);
    }
    const auto recorded = run_detail::recordingIn(labs);
    if (!recorded)
        return run_detail::complain(recorded.error().toString());
    if (solve && !script.empty())
        return run_detail::complain("use either --solve or --script; a script can say solve");
    const auto lines = script.empty() ? Result<TypedLines>() : TypedLines::ofScript(script);
    if (!lines)
        return run_detail::complain(lines.error().toString());
    if (const auto status = record.empty() ? Status{} : checkReportFile(record); !status)
        return run_detail::complain(status.error().toString()); // Fail before the run rather than after it.
    options.records = !record.empty();
    if (language != "en")
        speak(languageFor(QString::fromStdString(language)));
    std::vector<std::string> notes;
    std::optional<QTemporaryDir> laidOut; // Created only if needed, because a killed process leaves it behind.
    if (*recorded && !laidOut.emplace(QDir::temp().filePath(QStringLiteral("halab-recording-XXXXXX"))).isValid())
        return run_detail::complain(laidOut->errorString().toStdString());
    const auto folder = laidOut ? run_detail::layOut(**recorded, *laidOut) : run_detail::folderFor(labs, asking, notes);
    if (!folder)
        return run_detail::complain(folder.error().toString());
    if (!notes.empty())
        terminal::line(Words::tr("What is different here, and which faults are kept:"));
    for (const auto& note : notes)
        terminal::line("- " + note);
    options.labFolder = *folder;
    options.seed = static_cast<std::uint64_t>(seed);
    options.solveCounts = solve;
    watchInterrupt();
    opening.applyTo(options);
    announceOpening(options);
    auto session = *recorded ? lab::goOnFrom(**recorded, (*recorded)->result.at, options) : lab::journal::open(options);
    if (!session)
        return run_detail::complain(session.error().toString());

    run_detail::Terminal told;
    lab::Pilot pilot(told);
    pilot.adopt(std::move(*session), options);
    Progress progress(*pilot.run(), isatty(STDOUT_FILENO) == 1);
    progress.begin();
    const auto played =
        solve ? run_detail::playSolved(*pilot.run(), progress) : run_detail::playByHand(pilot, told, progress, *lines);
    if (!played)
        return run_detail::complain(played.error().toString());
    const auto& result = *played;
    progress.end();
    if (const auto status = record.empty() ? Status{} : run_detail::save(*pilot.run(), record); !status)
        return run_detail::complain(status.error().toString());
    if (!result.why.empty())
        terminal::lines("", result.why);
    if (pilot.run()->exercise().isCluster() && result.code == exitPass)
        terminal::line(solve ? "The cluster is ready." : "The cluster has stopped.");
    else
        terminal::line(run_detail::verdictText(result.code));
    if (result.code != exitPass && !terminal::isLost()) // If output failed, that ended the run and is reported on exit.
        run_detail::complain(run_detail::whyNot(result));
    return result.code;
}

} // namespace halab::app
