#include "lab/pilot/rehearsal.h"

#include "base/i18n.h"
#include "exercise/exercise.h"
#include "lab/pilot/solution_supervisor.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <span>

namespace halab::lab {

namespace {

/// How often, in lab time, the hidden trial run checks whether the step's solution has finished.
constexpr auto rehearsalPollInterval = std::chrono::seconds{1};
/// The lab time that solving a step typically takes. Used to estimate the progress, because a running solution does not
/// report it.
constexpr double typicalSolutionSeconds = 30;

/// Runs the current step's solution. Returns true if the step passes, and false if it needs a restart or is cancelled.
bool solutionPasses(journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress)
{
    SolutionSupervisor supervisor;
    supervisor.begin();
    const auto startTime = run.world().now();
    while (!supervisor.poll(run)) {
        if (!supervisor.isBusy())
            return true;
        const double elapsed = seconds(run.world().now() - startTime);
        if (onProgress && !onProgress(0.5 + 0.5 * elapsed / (elapsed + typicalSolutionSeconds)))
            return false;
        run.run(1, RunUntil::Nothing);
        run.world().runUntil([] { return false; }, rehearsalPollInterval);
    }
    return false;
}

bool passesAfterExactReplay(journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress)
{
    const auto plan = journal::planStepRestart(run);
    const auto until = plan ? plan->until : std::nullopt;
    if (!until)
        return false;
    if (run.runner().currentStep() == 0) // no earlier step can interfere
        return true;
    const auto firstHalf = [&](double progress) { return !onProgress || onProgress(progress / 2); };
    const auto hiddenRun = journal::replay(plan->journal, *until, {.labFolder = run.exercise().folder}, firstHalf);
    return hiddenRun && solutionPasses(**hiddenRun, onProgress);
}

/// Replays the finished steps with the student's edits in a simulation. Returns true if the current
/// step can then be passed.
bool passesWithOwnEdits(journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress)
{
    auto plan = journal::planStepRestart(run, journal::StepRestartMode::FromOwnEdits);
    if (!plan)
        return false;
    plan->journal.runtime = "simulated";
    const auto hiddenRun = journal::open(journal::replayOptions(plan->journal, {.labFolder = run.exercise().folder}));
    const auto firstHalf = [&](double progress) { return !onProgress || onProgress(progress / 2); };
    if (!hiddenRun || !journal::applyStepRestart(**hiddenRun, *plan, firstHalf))
        return false;
    return (*hiddenRun)->runner().currentStep() == run.runner().currentStep() &&
        solutionPasses(**hiddenRun, onProgress);
}

} // namespace

journal::StepRestartMode choosePassableStart(
    journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress)
{
    if (passesAfterExactReplay(run, onProgress))
        return journal::StepRestartMode::ExactReplay;
    return hasEarlierEdits(run) && passesWithOwnEdits(run, onProgress) ? journal::StepRestartMode::FromOwnEdits
                                                                       : journal::StepRestartMode::FromSolutions;
}

std::string stepsReplayedNotice()
{
    return I18n::tr("Something from an earlier step was in the way, so the lab has replayed the finished steps. "
                    "You keep your points.");
}

bool hasEarlierEdits(const journal::JournaledSession& run)
{
    if (run.journal().resume.hasEditsInFinishedSteps())
        return true;
    const std::span entries(run.journal().entries);
    return std::ranges::any_of(
        entries.first(std::min(run.stepStart().entryCount, entries.size())), [](const journal::JournalEntry& entry) {
            const auto* performed = std::get_if<journal::CommandInput>(&entry.input);
            return performed && changesConfiguration(performed->command);
        });
}

std::string editsReplacedWarning()
{
    return I18n::tr("This step cannot pass with your earlier changes to files and flags. Correct them, or let the lab "
                    "replace them with its solution. You then keep your points, but this step earns none.");
}

} // namespace halab::lab
