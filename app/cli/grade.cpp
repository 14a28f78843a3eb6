// halab grade LAB…: plays each lab with its own solution, as a lab's author and CI want it; or judges recorded runs.

#include "base/flags.h"
#include "base/html.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/labs/lab_opening.h"
#include "cli/lab_play.h"
#include "common/recording_file.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "host/disk.h"
#include "lab/checks/judge.h"
#include "lab/loading/loader.h"
#include "lab/recording/regrader.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <functional>
#include <utility>

namespace halab::app {

namespace grade_detail {

struct Run {
    std::string lab, runtime, timing;
    PlayResult result;

    std::string name() const { return runtime.empty() ? lab : lab + " (" + runtime + ", " + timing + ")"; }
};

/// One suite a run, one case a check; a run without checks to show is one case that went wrong.
std::string suite(const Run& run)
{
    std::string cases;
    int count = 0, failures = 0, errors = 0;
    for (const auto& step : run.result.guide.steps) {
        for (const auto& check : step.checks) {
            ++count;
            cases += "    <testcase classname=\"" + escapeXml(run.lab + "." + run.runtime + "." + run.timing) + "\" name=\""
                + escapeXml(step.id + "." + check.id) + "\" time=\"" + std::to_string(seconds(check.elapsed)) + "\"";
            const auto says = escapeXml(check.text.empty() ? check.title : check.text);
            if (check.verdict == lab::ExerciseVerdict::Pass) {
                cases += "/>\n";
            } else if (check.verdict == lab::ExerciseVerdict::Fail) {
                ++failures;
                cases += "><failure message=\"" + says + "\"/></testcase>\n";
            } else {
                ++errors;
                cases += "><error message=\"" + escapeXml("could not be judged: ") + says + "\"/></testcase>\n";
            }
        }
    }
    if (run.result.code == exitUnknown && count == 0) {
        count = errors = 1;
        cases += "    <testcase classname=\"" + escapeXml(run.lab) + "\" name=\"open\"><error message=\"" + escapeXml(run.result.why) + "\"/></testcase>\n";
    }
    return "  <testsuite name=\"" + escapeXml(run.name()) + "\" tests=\"" + std::to_string(count) + "\" failures=\"" + std::to_string(failures)
        + "\" errors=\"" + std::to_string(errors) + "\" time=\"" + std::to_string(seconds(run.result.took)) + "\">\n" + cases + "  </testsuite>\n";
}

std::string junitText(const std::vector<Run>& runs)
{
    std::string text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"halab grade\">\n";
    for (const auto& run : runs)
        text += suite(run);
    return text + "</testsuites>\n";
}

PlayResult playOnce(const lab::SessionOptions& options)
{
    auto session = lab::Session::open(options);
    if (!session) {
        PlayResult out;
        out.why = session.error().toString();
        return out;
    }
    return play(**session, {.solve = true, .everyCheck = true});
}

std::string slowness(const PlayResult& result)
{
    return result.speedReached >= result.speed ? std::string()
                                               : " (" + lab::spokenSpeed(result.speedReached) + " instead of " +
            lab::spokenSpeed(result.speed) + ", because this machine is busy)";
}

void print(const Run& run)
{
    static constexpr std::array<std::string_view, 3> words{"pass      ", "FAIL      ", "not judged"};
    static constexpr std::string_view indent = "             ";
    auto head = std::string(words[run.result.code]) + " " + run.name();
    if (!run.result.guide.steps.empty()) {
        std::array<char, 32> took{};
        std::snprintf(took.data(), took.size(), "%.1f", seconds(run.result.took));
        head += std::string(", ") + took.data() + " s of lab time, " + std::to_string(run.result.guide.score) + " of " +
            std::to_string(run.result.guide.scoreMax) + " points" + slowness(run.result);
    }
    terminal::line(head);
    if (!run.result.why.empty())
        terminal::lines(indent, run.result.why);
    for (const auto& step : run.result.guide.steps) {
        for (const auto& check : step.checks) {
            if ((run.result.code != exitPass && check.verdict != lab::ExerciseVerdict::Pass) || check.verdict == lab::ExerciseVerdict::Unknown)
                terminal::line(std::string(indent) + step.id + "." + check.id +
                    (check.verdict == lab::ExerciseVerdict::Fail ? " failed: " : " could not be judged: ") +
                    (check.text.empty() && !check.running ? "its step or its anchor was never reached" : check.text));
        }
    }
}

/// The timing to grade with where none was named: the one that takes less time.
std::string quickTiming(const lab::Exercise& exercise)
{
    return std::ranges::contains(exercise.timings, "classroom") ? "classroom" : exercise.timings.front();
}

void gradeLab(const std::string& folder, const std::string& runtime, const lab::SessionOptions& asked, std::vector<Run>& runs,
    const std::function<void(const Run&)>& onGraded)
{
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), folder, asked.timing);
    const auto refuse = [&](const std::string& name, const std::string& why) {
        runs.push_back({.lab = name, .runtime = {}, .timing = {}, .result = {.why = why, .guide = {}}});
        onGraded(runs.back());
    };
    if (!exercise)
        return refuse(folder, exercise.error().toString());
    if (exercise->isCluster())
        return refuse(exercise->id, "this lab is a cluster without steps, so there is nothing to grade");
    const auto& all = exercise->runtimes;
    if (runtime != "each" && !all.empty() && !lab::runsOn(all, runtime))
        return refuse(exercise->id, "the lab runs on " + all.front() + " only, not on " + runtime);
    for (const auto& one : runtime == "each" ? all : std::vector{runtime}) {
        auto options = asked;
        options.labFolder = folder;
        options.runtime = one;
        if (options.timing.empty())
            options.timing = quickTiming(*exercise);
        runs.push_back({.lab = exercise->id, .runtime = one, .timing = options.timing, .result = playOnce(options)});
        onGraded(runs.back());
        if (wasInterrupted())
            return;
    }
}

/// What somebody has done, judged anew from the file. Nothing is played.
Run judgeRecording(const std::string& path)
{
    Run run{.lab = path, .runtime = {}, .timing = {}, .result = {.why = {}, .guide = {}}};
    const auto recording = openRecording(path);
    if (!recording) {
        run.result.why = recording.error().message;
        return run;
    }
    run.result.took = recording->length();
    const auto grade = lab::Regrader::create(*recording);
    if (!grade) {
        run.result.why = grade.error().toString();
        return run;
    }
    (*grade)->finish();
    run.runtime = recording->lab.runtime;
    run.timing = recording->lab.timing;
    run.result.guide = (*grade)->guide();
    const auto& guide = run.result.guide;
    run.result.code = exitCodeOf(guide.verdict);
    if (!guide.finished)
        run.result.why = "the recording was saved before the exercise was finished";
    else if (guide.score != recording->result.score)
        run.result.why = "the recording was saved with " + std::to_string(recording->result.score) + " points";
    return run;
}

int complain(const std::string& message) { return reportCommandError("halab grade", message); }

/// What the exit code means, on standard error: whoever keeps only that hears why it is not 0.
int concluded(const std::vector<Run>& runs)
{
    const auto count = [&](ExitCode code) {
        return std::count_if(runs.begin(), runs.end(), [code](const Run& run) { return run.result.code == code; });
    };
    if (runs.empty())
        return complain("no lab was played");
    const auto failed = count(exitFail), unknown = count(exitUnknown);
    if (failed == 0 && unknown == 0)
        return exitPass;
    const auto& first = *std::find_if(runs.begin(), runs.end(), [&](const Run& run) { return run.result.code == (failed > 0 ? exitFail : exitUnknown); });
    const auto many = std::to_string(failed > 0 ? failed : unknown) + " of " + std::to_string(runs.size());
    complain(many + (failed > 0 ? " did not pass: " : " could not be judged: ") + first.name() + (first.result.why.empty() ? "" : ": " + first.result.why));
    return failed > 0 ? exitFail : exitUnknown;
}

} // namespace grade_detail

int gradeLabs(const Arguments& arguments)
{
    lab::SessionOptions options;
    options.headless = options.solveCounts = true;
    std::string runtime = "each", junit, recording;
    std::vector<std::string> names;
    long long seed = 0;
    Flags flags("halab grade",
        "Checks labs by playing their own solution, or grades recorded runs. "
        "Exit code: 0 all checks passed, 1 a check failed, 2 a lab could not be judged. "
        "For recordings: 0 passed, 1 not passed.");
    flags.choice("runtime", runtime, {"each", "loopback", "simulated", "binaries"},
        "The runtime to play on, or each one that the lab names. With binaries, the real Prometheus and Alertmanager run.");
    std::string part = "long";
    flags.choice("part", part, {lab::labPartNames.begin(), lab::labPartNames.end()}, "The version of a lab on the main path, as for halab run.");
    flags.string("timing", options.timing, "One of the lab's timings. Empty: classroom, if the lab has it.");
    flags.number("speed", options.speed, lab::speedMin, lab::speedMax,
        "How fast lab time runs on the loopback runtime, 0.1 to 50.");
    flags.integer("seed", seed, 0, lab::seedMax, "Seed for random choices in a simulated run. 0: the lab's own seed.");
    std::string format = "text";
    flags.choice("format", format, {"text", "junit"}, "Format of the results on standard output.");
    flags.string("junit", junit, "Write the results to this file, in JUnit format.");
    flags.string("recording", recording,
        "Grade this recorded run instead of playing a lab. You can name more recordings after it.");
    LabAccessFlags opening;
    opening.registerFlags(flags);
    flags.arguments("LAB", names, "Names of labs, their folders or their lab.yaml files.");
    addLabCompletions(flags, names);
    if (const auto code = parseOrPrintUsage("halab grade", flags, arguments))
        return *code;
    options.part = lab::labPartNamed(part);
    if (names.empty() && recording.empty())
        return grade_detail::complain("at least one LAB is needed, try --help");
    options.seed = static_cast<std::uint64_t>(seed);
    if (const auto status = junit.empty() ? Status{} : checkOutputFile(junit, OutputKind::JUnit, names); !status)
        return grade_detail::complain(status.error().toString()); // before an hour of labs, not after it
    opening.applyTo(options);

    watchInterrupt();
    std::vector<grade_detail::Run> runs;
    const auto onGraded = [&format](const grade_detail::Run& run) {
        if (format == "text")
            grade_detail::print(run);
    };
    if (!recording.empty()) {
        names.insert(names.begin(), recording);
        for (const auto& name : std::exchange(names, {})) {
            runs.push_back(grade_detail::judgeRecording(name));
            onGraded(runs.back());
        }
    }
    for (const auto& name : names) {
        const auto folder = findLab(name);
        if (!folder)
            return grade_detail::complain(folder.error().message);
        options.labFolder = *folder;
        printLabAccessNotice(options);
        grade_detail::gradeLab(*folder, runtime, options, runs, onGraded);
        if (wasInterrupted())
            break;
    }
    if (format == "junit")
        terminal::verbatim(grade_detail::junitText(runs));
    if (!junit.empty()) {
        if (const auto status = writeOutputFile(junit, OutputKind::JUnit, grade_detail::junitText(runs)); !status)
            return grade_detail::complain(status.error().toString());
    }
    return grade_detail::concluded(runs);
}

} // namespace halab::app
