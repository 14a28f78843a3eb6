// halab replay FILE: prints what happened in a recorded run, or compares two runs of a lab.

#include "base/clock_text.h"
#include "base/flags.h"
#include "base/human_duration.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "common/command_line.h"
#include "common/next_command.h"
#include "common/recording_file.h"
#include "common/terminal.h"
#include "lab/recording/comparison.h"

namespace halab::app {

namespace {

constexpr char replayDescription[] =
    "Shows what happened in a recorded run. It lists the events and checks of each step, and judges the checks again "
    "from the file. No node is started. With --compare, it shows the points and times of two runs of the same lab side "
    "by side, and the first difference between them. Exit code: 0 success, 2 a file cannot be read.";

int reportReplayError(const std::string& message) { return reportCommandError("halab replay", message); }

/// Formats the time from `start` to `at` as "MM:SS.s".
std::string formatReplayTime(Time at, Time start) { return formatRoundedClock(at - start, {.decimals = 1}); }

void printRecordedStep(const lab::RecordedStepSummary& step, std::size_t number, Time start)
{
    if (!step.step.title.empty())
        terminal::line("▶ " + std::to_string(number) + " " + step.step.title);
    for (const auto& moment : step.moments)
        terminal::line("  " + formatReplayTime(moment.at, start) + "  " + moment.text);
    if (step.omittedMoments > 0)
        terminal::line("           and " + std::to_string(step.omittedMoments) + " more");
    for (const auto& check : step.step.checks) {
        for (const auto& question : check.questions) {
            if (!question.answer.empty())
                terminal::line("  ? " + question.prompt + " “" + question.answer + "”" +
                    (question.actualAnswer.empty() ? "" : "; it was " + question.actualAnswer));
        }
        terminal::line("  " + std::string(verdictMark(check.verdict)) + " " + check.title + ", " +
            std::to_string(check.earned) + " of " + std::to_string(check.points) +
            (check.text.empty() ? "" : ": " + check.text));
    }
}

void printRunSummary(const lab::RecordingSummary& summary)
{
    terminal::line(summary.guide.title + "  [" + describeRecordedRun(summary.lab, summary.length) + "]");
    std::size_t number = 0;
    for (const auto& step : summary.steps)
        printRecordedStep(step, ++number, summary.lab.startedAt);
    if (summary.guide.isCluster)
        return;
    const auto score = std::to_string(summary.guide.score) + " of " + std::to_string(summary.guide.scoreMax);
    terminal::line((summary.guide.finished ? "Score " : "Not finished. Score so far: ") + score);
    if (!summary.matchesRecordedResult)
        terminal::line("The saved result was different. Another version of the program judged it.");
}

/// Formats one run's result of a check: verdict, points and, if it passed, the time taken.
std::string formatComparedResult(const lab::ComparedCheck::Side& side)
{
    const bool hasTime = side.verdict == lab::ExerciseVerdict::Pass && side.elapsed > Duration::zero();
    return std::string(verdictMark(side.verdict)) + " " + std::to_string(side.earnedPoints) +
        (hasTime ? " (" + formatHumanDuration(side.elapsed) + ")" : "");
}

int printRunComparison(
    const lab::RecordingSummary& first, const lab::RecordingSummary& second, const std::string& secondPath)
{
    const auto comparison = lab::compareRuns(first, second);
    if (!comparison)
        return reportReplayError(secondPath + ": " + comparison.error().message);
    terminal::line(first.guide.title + ": " + std::to_string(first.guide.score) + " and " +
        std::to_string(second.guide.score) + " of " + std::to_string(first.guide.scoreMax) + " points");
    for (const auto& check : comparison->checks)
        terminal::line("  " + formatComparedResult(check.left) + "  |  " + formatComparedResult(check.right) + "  of " +
            std::to_string(check.points) + "  " + check.title);
    if (!comparison->firstDifference) {
        terminal::line("There is no difference in what happened.");
        return exitPass;
    }
    terminal::line("The first difference:");
    const auto formatMoment = [](const lab::NarratedMoment& moment, Time start) {
        return moment.text.empty() ? "nothing" : formatReplayTime(moment.at, start) + "  " + moment.text;
    };
    terminal::line("  this run:  " + formatMoment(comparison->firstDifference->left, first.lab.startedAt));
    terminal::line("  other run: " + formatMoment(comparison->firstDifference->right, second.lab.startedAt));
    return exitPass;
}

Result<lab::RecordingSummary> loadRunSummary(const std::string& path)
{
    const auto recording = openRecording(path);
    HALAB_TRY(recording);
    auto summary = lab::summarizeRecording(*recording);
    if (!summary)
        return fail(
            summary.error().kind, path + ": the lab in this recording cannot be read: " + summary.error().toString());
    return summary;
}

} // namespace

int replayRun(const Arguments& arguments)
{
    std::vector<std::string> files;
    std::string comparePath;
    Flags flags("halab replay", replayDescription);
    flags.arguments("FILE", files, "A recording, saved by the window or by halab run --record.");
    flags.string("compare", comparePath, "Another recording of the same lab.");
    if (const auto code = parseOrPrintUsage("halab replay", flags, arguments))
        return *code;
    if (files.size() != 1)
        return reportReplayError("name exactly one FILE, try --help");
    const auto summary = loadRunSummary(files.front());
    if (!summary)
        return reportReplayError(summary.error().toString() + suggestCommandFor(files, "halab replay"));
    if (comparePath.empty()) {
        printRunSummary(*summary);
        return exitPass;
    }
    const auto second = loadRunSummary(comparePath);
    return second ? printRunComparison(*summary, *second, comparePath) : reportReplayError(second.error().toString());
}

} // namespace halab::app
