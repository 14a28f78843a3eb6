#include "lab/journal/step_restart.h"

#include "cluster/nodes/faults.h"
#include "exercise/exercise.h"
#include "lab/prepared_run.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <span>

namespace halab::lab::journal {

namespace {

constexpr auto resumeSlice = std::chrono::seconds{1}; ///< Lab time between two checks for cancellation.
constexpr auto resumeDurationMax = std::chrono::hours{2};

/// Returns whether a check of the current step has failed and can no longer pass.
bool hasPermanentlyFailedCheck(const JournaledSession& run)
{
    const auto* step = run.runner().step();
    return step && std::ranges::any_of(step->checks, [&](const Check& check) {
        const auto* judge = run.runner().judge(check.id);
        return judge && judge->isSettled() && judge->verdict() != ExerciseVerdict::Pass;
    });
}

/// Returns a plan for restarting the current step. The plan's journal ends where the step began. The hints shown during
/// the step are preserved in the plan's `hints`.
StepRestartPlan truncateAtStepStart(const Journal& journal, const StepStart& start)
{
    StepRestartPlan out{.journal = journal, .until = start.position, .hints = {}};
    auto& entries = out.journal.entries;
    const auto first = entries.begin() + static_cast<std::ptrdiff_t>(start.entryCount);
    for (auto entry = first; entry != entries.end(); ++entry) {
        if (const auto* hint = std::get_if<ShowHintInput>(&entry->input))
            out.hints.push_back(static_cast<int>(hint->index));
    }
    entries.erase(first, entries.end());
    return out;
}

/// Returns the command of `entry` if it changes a file or a flag, otherwise nullptr.
const LabCommand* editOf(const JournalEntry& entry)
{
    const auto* input = std::get_if<CommandInput>(&entry.input);
    return input && changesConfiguration(input->command) ? &input->command : nullptr;
}

bool isMove(const JournalEntry& entry)
{
    return std::holds_alternative<CommandInput>(entry.input) ||
        (std::holds_alternative<HttpRequestInput>(entry.input) && !isReadOnlyInput(entry.input));
}

/// Returns true if one click produced both entries: an edit and its reload or restart, or both directions of a link.
bool isSameMove(const JournalEntry& earlier, const JournalEntry& later)
{
    const auto *first = std::get_if<CommandInput>(&earlier.input), *second = std::get_if<CommandInput>(&later.input);
    if (!first || !second)
        return false;
    const auto &before = first->command, &after = second->command;
    return editOf(earlier) ? before.node == after.node
                           : before.fault == after.fault && before.node == after.otherNode &&
            before.otherNode == after.node && !before.node.empty();
}

/// Returns the index of the first entry of the student's last move, or std::nullopt if there is no move from the
/// index `first` on.
std::optional<std::size_t> findLastMove(const std::vector<JournalEntry>& entries, std::size_t first)
{
    std::optional<std::size_t> out;
    for (auto i = entries.size(); i-- > first;) {
        if (!isMove(entries[i]))
            continue;
        if (out && !isSameMove(entries[i], entries[*out]))
            break;
        out = i;
    }
    return out;
}

/// Runs the simulation until the lab has replayed the solutions of all steps that the student had already finished.
Status runUntilResumed(JournaledSession& run, const ReplayProgressCallback& onProgress)
{
    const auto end = run.world().now() + resumeDurationMax;
    const auto hasResumed = [&] { return run.runner().isReady() && !run.isResuming(); };
    const auto stepCount = std::max<std::size_t>(1, run.journal().resume.steps.size());
    for (bool arrived = false; !arrived;) {
        const auto progress =
            static_cast<double>(std::max(0, run.runner().currentStep())) / static_cast<double>(stepCount);
        if (onProgress && !onProgress(std::min(1.0, progress)))
            return fail(ErrorKind::Canceled, "the step was not started again, because you canceled it");
        if (run.world().now() > end || !run.solveError().empty())
            return fail(ErrorKind::Internal, "the finished steps could not be repeated: " + run.solveError());
        run.run(1, RunUntil::Nothing);
        arrived = run.world().runUntil(hasResumed, resumeSlice);
    }
    return {};
}

} // namespace

Result<StepRestartPlan> planStepRestart(JournaledSession& run, StepRestartMode mode)
{
    if (run.runner().currentStep() < 0)
        return fail(ErrorKind::InvalidInput, "no step is under way");
    const auto& journal = run.journal();
    const auto& start = run.stepStart();
    const bool canReplayExactly = journal.runtime == "simulated" && !run.isResuming() && run.isComplete();
    if (mode == StepRestartMode::ExactReplay && canReplayExactly)
        return truncateAtStepStart(journal, start);
    StepRestartPlan out{.journal = journal, .until = {}, .hints = {}};
    if (mode == StepRestartMode::UndoLastMove) {
        const auto first = run.exercise().isChallenge() ? 0 : start.entryCount; // earlier steps are replayed as a whole
        const auto move = findLastMove(journal.entries, first);
        if (!move || !run.runner().countsMoves())
            return fail(ErrorKind::InvalidInput, "there is no move of a challenge to undo");
        if (canReplayExactly)
            return truncateAtStepStart(
                journal, {.stepId = start.stepId, .position = journal.entries[*move].position, .entryCount = *move});
        std::ranges::copy_if(
            std::span(journal.entries).subspan(first, *move - first), std::back_inserter(out.inputs), isMove);
    }
    out.journal.entries.clear();
    if (!run.isResuming()) // while resuming, the existing saved run is still current
        out.journal.resume = captureSavedRun(run.snapshot().guide, journal.timing, journal.seed);
    auto& resume = out.journal.resume;
    resume.openEdits.clear();
    if (mode == StepRestartMode::FromSolutions) {
        resume.hasFailedWithEdits = resume.hasFailedWithEdits || resume.hasEditsInFinishedSteps();
        for (auto& step : resume.steps)
            step.edits.clear();
    }
    return out;
}

Result<StepRestartPlan> planReturnToStep(JournaledSession& run, int step)
{
    StepRestartPlan out{.journal = run.journal(), .until = {}, .hints = {}};
    out.journal.entries.clear();
    out.journal.resume = preparedRun(stepIdsOf(run.runner().view()), step, out.journal.timing);
    out.journal.resume.seed = out.journal.seed;
    return out;
}

std::vector<JournalEntry> currentRepairEdits(const JournaledSession& run)
{
    std::vector<JournalEntry> out;
    const auto* step = run.runner().step();
    for (const auto& entry : run.journal().entries)
        if (step && step->kind.judgesEdits && entry.exerciseStep == run.runner().currentStep() && editOf(entry))
            out.push_back({.position = {}, .input = entry.input});
    return out;
}

Status applyStepRestart(JournaledSession& run, const StepRestartPlan& plan, const ReplayProgressCallback& onProgress)
{
    if (!plan.until)
        return run.world().kind() == "simulated" ? runUntilResumed(run, onProgress) : Status{};
    HALAB_TRY(continueReplay(run, plan.journal, *plan.until, onProgress));
    for (const int hint : plan.hints)
        HALAB_TRY(run.showHint(static_cast<std::size_t>(hint)));
    return {};
}

bool isCurrentStepDirty(const JournaledSession& run)
{
    const auto& entries = run.journal().entries;
    const auto first = std::min(run.stepStart().entryCount, entries.size());
    const auto isCommand = [](const JournalEntry& entry) { return !isReadOnlyInput(entry.input); };
    return hasPermanentlyFailedCheck(run) ||
        std::any_of(entries.begin() + static_cast<std::ptrdiff_t>(first), entries.end(), isCommand);
}

} // namespace halab::lab::journal
