// halab replay FILE: prints what happened in a recorded run, or compares two runs of a lab.

#include "base/flags.h"
#include "base/human_duration.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "common/recording_file.h"
#include "common/terminal.h"
#include "lab/checks/judge.h"
#include "lab/recording/comparison.h"

#include <cstdio>

namespace halab::app {

namespace replay_detail {

constexpr char about[] =
    "Shows what happened in a recorded run. It lists the events and checks of each step, and judges the checks again "
    "from the file. No node is started. With --compare, it shows the points and times of two runs of the same lab side "
    "by side, and the first difference between them. Exit code: 0 success, 2 a file cannot be read.";

int complain(const std::string& message)
{
    terminal::error("halab replay", message);
    return exitUnknown;
}

/// Formats the time from `start` to `at` as "MM:SS.s".
std::string clock(Time at, Time start)
{
    char out[32];
    const double s = seconds(at - start);
    const int minutes = static_cast<int>(s) / 60;
    std::snprintf(out, sizeof out, "%02d:%04.1f", minutes, s - 60 * minutes);
    return out;
}

const char* mark(lab::Verdict verdict)
{
    return verdict == lab::Verdict::Pass ? "✔" : verdict == lab::Verdict::Fail ? "✖" : "○";
}

void tellStep(const lab::StepAccount& step, std::size_t number, Time start)
{
    if (!step.step.title.empty())
        terminal::line("▶ " + std::to_string(number) + " " + step.step.title);
    for (const auto& moment : step.moments)
        terminal::line("  " + clock(moment.at, start) + "  " + moment.text);
    if (step.omitted > 0)
        terminal::line("           and " + std::to_string(step.omitted) + " more");
    for (const auto& check : step.step.checks) {
        for (const auto& question : check.questions) {
            if (!question.answer.empty())
                terminal::line("  ? " + question.ask + " “" + question.answer + "”" +
                    (question.truth.empty() ? "" : "; it was " + question.truth));
        }
        terminal::line("  " + std::string(mark(check.verdict)) + " " + check.title + ", " +
            std::to_string(check.earned) + " of " + std::to_string(check.points) +
            (check.text.empty() ? "" : ": " + check.text));
    }
}

void tell(const lab::Account& account)
{
    terminal::line(account.guide.title + "  [" + aboutRun(account.lab, account.length) + "]");
    std::size_t number = 0;
    for (const auto& step : account.steps)
        tellStep(step, ++number, account.lab.startedAt);
    if (account.guide.isCluster)
        return;
    const auto score = std::to_string(account.guide.score) + " of " + std::to_string(account.guide.scoreMax);
    terminal::line((account.guide.finished ? "Score " : "Not finished. Score so far: ") + score);
    if (!account.isSame)
        terminal::line("The saved result was different. Another version of the program judged it.");
}

/// Formats one run's result of a check: verdict, points and, if it passed, the time taken.
std::string sideText(const lab::ComparedCheck::Side& side)
{
    const bool hasTime = side.verdict == lab::Verdict::Pass && side.elapsed > Duration::zero();
    return std::string(mark(side.verdict)) + " " + std::to_string(side.earned) +
        (hasTime ? " (" + formatHumanDuration(side.elapsed) + ")" : "");
}

int tellComparison(const lab::Account& one, const lab::Account& other, const std::string& otherName)
{
    const auto comparison = lab::compare(one, other);
    if (!comparison)
        return complain(otherName + ": " + comparison.error().message);
    terminal::line(one.guide.title + ": " + std::to_string(one.guide.score) + " and " +
        std::to_string(other.guide.score) + " of " + std::to_string(one.guide.scoreMax) + " points");
    for (const auto& check : comparison->checks)
        terminal::line("  " + sideText(check.one) + "  |  " + sideText(check.other) + "  of " +
            std::to_string(check.points) + "  " + check.title);
    if (!comparison->first) {
        terminal::line("There is no difference in what happened.");
        return exitPass;
    }
    terminal::line("The first difference:");
    const auto side = [](const lab::ToldMoment& moment, Time start) {
        return moment.text.empty() ? "nothing" : clock(moment.at, start) + "  " + moment.text;
    };
    terminal::line("  this run:  " + side(comparison->first->one, one.lab.startedAt));
    terminal::line("  other run: " + side(comparison->first->other, other.lab.startedAt));
    return exitPass;
}

Result<lab::Account> accountOfFile(const std::string& path)
{
    const auto recording = openRecording(path);
    HALAB_TRY(recording);
    auto account = lab::accountOf(*recording);
    if (!account)
        return fail(
            account.error().kind, path + ": the lab in this recording cannot be read: " + account.error().toString());
    return account;
}

} // namespace replay_detail

int replayRun(const Arguments& arguments)
{
    namespace detail = replay_detail;
    std::vector<std::string> files;
    std::string other;
    Flags flags("halab replay", detail::about);
    flags.arguments("FILE", files, "A recording, saved by the window or by halab run --record.");
    flags.string("compare", other, "Another recording of the same lab.");
    if (const auto status = flags.parse(arguments); !status)
        return detail::complain(status.error().toString() + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (files.size() != 1)
        return detail::complain("name exactly one FILE, try --help");
    const auto account = detail::accountOfFile(files.front());
    if (!account)
        return detail::complain(account.error().toString());
    if (other.empty()) {
        detail::tell(*account);
        return exitPass;
    }
    const auto second = detail::accountOfFile(other);
    return second ? detail::tellComparison(*account, *second, other) : detail::complain(second.error().toString());
}

} // namespace halab::app
