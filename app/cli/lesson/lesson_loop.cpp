#include "cli/lesson/lesson_loop.h"

#include "base/i18n.h"
#include "cli/lab_play.h"
#include "cli/lesson/line_editor.h"
#include "common/data_folder.h"
#include "common/labs/user_labs.h"
#include "common/progress/incident_choice.h"
#include "common/progress/saved_runs.h"
#include "common/terminal.h"
#include "exercise/exercise.h"
#include "host/fast_forward.h"
#include "lab/loading/course.h"
#include "lab/runner/runner.h"

#include <QFileInfo>
#include <QProcess>

#include <algorithm>
#include <ranges>
#include <thread>
#include <unistd.h>
#include <utility>

namespace halab::app {

namespace {

constexpr std::chrono::milliseconds screenUpdateInterval{100};
constexpr char classroomTiming[] = "classroom";

/// Lets lab time pass for one update interval, or until `isDone`.
void runLabBriefly(TerminalLesson& lesson, const std::function<bool()>& isDone)
{
    constexpr std::chrono::milliseconds simulatedSlice{10};
    auto& world = lesson.session().world();
    const bool isSimulated = world.kind() == "simulated";
    const auto currentSpeed = [&] {
        const bool isFast = isSimulated ? lesson.session().isResuming() ||
                (lesson.session().exercise().incident && !lesson.session().runner().isReady())
                                        : isFastForwarding(world);
        return isFast && world.speed() > 0 ? fastForwardSpeed : world.speed();
    };
    const double speed = currentSpeed();
    const auto hasSpeedChanged = [&] { return currentSpeed() != speed; };
    const auto inLabTime = [&](Duration wallTime) {
        return std::min(
            lesson.timeUntilUpdate(), std::chrono::duration_cast<Duration>(wallTime * (speed > 0 ? speed : 1)));
    };
    if (!isSimulated) {
        world.runUntil([&] { return isDone() || hasSpeedChanged(); }, inLabTime(screenUpdateInterval));
        return;
    }
    // A simulation has no pace of its own.
    for (auto left = screenUpdateInterval; left.count() > 0 && !isDone() && !hasSpeedChanged();
         left -= simulatedSlice) {
        const auto sliceEnd = std::chrono::steady_clock::now() + simulatedSlice;
        world.runUntil(hasSpeedChanged, inLabTime(simulatedSlice));
        std::this_thread::sleep_until(sliceEnd);
    }
}

/// Runs `sh -c` on the terminal. The lab goes on, so that it can answer the program, but prints nothing meanwhile.
int runShellBesideLab(TerminalLesson& lesson, const QStringList& arguments)
{
    QProcess shell;
    shell.setProcessChannelMode(QProcess::ForwardedChannels);
    shell.setInputChannelMode(QProcess::ForwardedInputChannel);
    shell.start(QStringLiteral("/bin/sh"), QStringList{QStringLiteral("-c")} + arguments);
    const auto hasEnded = [&] { return shell.state() == QProcess::NotRunning || shell.waitForFinished(0); };
    while (!hasEnded() && !wasInterrupted())
        runLabBriefly(lesson, hasEnded);
    if (!hasEnded()) {
        constexpr int terminationMillisecondsMax = 1000;
        shell.terminate();
        shell.waitForFinished(terminationMillisecondsMax);
    }
    const bool hasExited = shell.error() != QProcess::FailedToStart && shell.exitStatus() == QProcess::NormalExit;
    return hasExited ? shell.exitCode() : -1;
}

/// Chooses the timing and the saved run, as the window's start page does. Returns the lab's key in the progress.
QString prepareLessonOptions(LessonRequest& request)
{
    auto& options = request.options;
    if (!request.sharesProgress)
        return {};
    const auto summary = lab::summarizeExercise(makeMachineHost()->host().disk(), options.labFolder);
    const auto folder = QString::fromStdString(options.labFolder);
    auto id = isUserLab(folder) ? userLabId(folder) : QString::fromStdString(summary.id);
    options.hidesByChance = true;
    const auto hasTiming = [&](const std::string& name) { return std::ranges::contains(summary.timings, name); };
    if (const auto saved = SavedRuns::load(id); saved && hasTiming(saved->timing) &&
        (!request.hasChosenPart || saved->part == options.part) &&
        (options.timing.empty() || options.timing == saved->timing) &&
        (options.seed == 0 || options.seed == saved->seed)) {
        options.timing = saved->timing;
        options.resume = *saved;
    }
    if (options.timing.empty() && !summary.isCluster && hasTiming(classroomTiming))
        options.timing = classroomTiming;
    assignIncident(options, id);
    return id;
}

/// The numbers of a lab and of the next one that is not passed yet, such as "4" and "C1". Each is empty if the course
/// has no such lab.
struct CoursePosition {
    std::string number, nextNumber;
};

CoursePosition findCoursePosition(const std::string& labFolder)
{
    const auto course = lab::loadCourse(makeMachineHost()->host().disk(), labsFolder());
    const QFileInfo wanted(QString::fromStdString(labFolder));
    const auto isOnMainPath = [&](const std::string& folder) {
        return std::ranges::any_of(course.tracks, [&](const lab::CourseTrack& track) {
            return track.isMainPath &&
                std::ranges::contains(
                    track.days | std::views::join, folder.substr(folder.rfind('/') + 1), &lab::CourseTrack::Item::lab);
        });
    };
    bool followsMainPath = false;
    CoursePosition out;
    for (const auto& chapter : course.chapters) {
        for (const auto& summary : chapter.exercises) {
            const auto label = course.entries.at(summary.folder).label();
            if (!out.number.empty() && out.nextNumber.empty() && (!followsMainPath || isOnMainPath(summary.folder)) &&
                !LabProgress::load(QString::fromStdString(summary.id)).isPassed(summary.passPoints))
                out.nextNumber = label;
            if (QFileInfo(QString::fromStdString(summary.folder)) == wanted) {
                out.number = label;
                followsMainPath = isOnMainPath(summary.folder);
            }
        }
    }
    return out;
}

void printIncidentFarewell(
    LessonPage& page, const lab::IncidentView& incident, const std::string& name, const QString& progressId)
{
    if (const auto solved = describeSolvedCauses(progressId); !solved.empty())
        page.text(solved);
    page.text(formatText(I18n::tr("Another incident: `halab run %1`. This one again: add `--seed=%2`."),
        {name, std::to_string(incident.number)}));
}

void printFarewell(TerminalLesson& lesson, const std::string& name, const std::string& next, const QString& progressId)
{
    auto& page = lesson.page();
    const auto& runner = lesson.session().runner();
    if (lesson.hasDraft())
        page.text(formatText(
            I18n::tr("Your unsaved changes are kept in a draft. `halab run %1` offers them again."), {name}));
    else if (const auto incident = runner.view().incident)
        printIncidentFarewell(page, *incident, name, progressId);
    else if (runner.isFinished() && !next.empty())
        page.text(formatText(I18n::tr("Next: `halab run %1`"), {next}));
    else if (const auto saved = !lesson.storesProgress() ? std::nullopt : SavedRuns::load(progressId))
        page.text(formatText(I18n::tr("Your progress is saved. `halab run %1` continues at step %2."),
            {name, std::to_string(saved->steps.size() + 1)}));
}

} // namespace

bool canPlayAtPrompt() { return ::isatty(STDIN_FILENO) == 1 && terminal::columns(); }

Result<int> playAtPrompt(LessonRequest request)
{
    const auto progressId = prepareLessonOptions(request);
    std::optional<LineEditor> editor;
    const auto runShell = [&editor](TerminalLesson& lesson, const QStringList& arguments) {
        int code = -1;
        editor->lendTerminal([&] { code = runShellBesideLab(lesson, arguments); });
        return code;
    };
    TerminalLesson lesson({.output = {.columns = [] { return terminal::columns().value_or(LessonPage::columnsMax); },
                               .writeLine = [](const std::string& line) { terminal::colouredPage(line + '\n'); },
                               .hasColour = terminal::supportsColour()},
                              .runShell = [&](const QStringList& arguments) { return runShell(lesson, arguments); },
                              .remember = LineEditor::addToHistory},
        progressId, request.ownFolder);
    const auto position = findCoursePosition(request.options.labFolder);
    HALAB_TRY(lesson.open(request.options, position.number, request.open));
    editor.emplace([&lesson](const std::string& lineStart) { return lesson.complete(lineStart); });
    while (!lesson.isOver() && !editor->hasEnded() && !wasInterrupted() && !terminal::hasOutputFailed()) {
        editor->show(lesson.prompt());
        runLabBriefly(lesson, [&] { return editor->hasInput() || wasInterrupted(); });
        const auto line = editor->readLine();
        lesson.update(); // so that the line applies to what is on the screen
        if (line && !lesson.isOver())
            lesson.enter(*line);
    }
    editor.reset();
    HALAB_TRY(lesson.status());
    HALAB_TRY(request.onEnd(lesson.session()));
    printFarewell(lesson, request.name, position.nextNumber, progressId);
    return judgeEndedRun(lesson.session());
}

} // namespace halab::app
