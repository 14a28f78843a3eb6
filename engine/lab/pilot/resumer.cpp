#include "lab/pilot/resumer.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "exercise/question.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"

#include <span>

namespace halab::lab {

namespace {

bool isEditAction(const Action& action)
{
    return action.kind == Action::Kind::Fault && changesConfiguration(action.command);
}

/// Replaces the changes to files and flags in `solution` with the student's `edits`. Adds a reload or restart for each
/// node that the rest of the solution would not make load its changes.
std::vector<Action> withOwnEdits(std::vector<Action> solution, const std::vector<LabCommand>& edits)
{
    const auto firstEdit = std::ranges::find_if(solution, isEditAction);
    const auto position = firstEdit == solution.end() ? 0 : firstEdit - solution.begin();
    std::erase_if(solution, isEditAction);
    std::vector<Action> own;
    const auto add = [&](const LabCommand& command) {
        own.emplace_back().kind = Action::Kind::Fault;
        own.back().command = command;
    };
    std::map<std::string, bool> needsRestart;
    for (const auto& edit : edits) {
        if (!changesConfiguration(edit))
            continue; // a link can list any command here
        add(edit);
        needsRestart[edit.node] |= !edit.flags.empty();
    }
    for (const auto& node : needsRestart) {
        const auto loadsChanges = [&](const Action& action) {
            using enum FaultDefinition::Loads;
            const auto loads = configurationLoadedBy(action.command);
            return action.when.empty() && action.command.node == node.first &&
                (loads == FilesAndFlags || (loads == Files && !node.second));
        };
        if (std::none_of(solution.begin() + position, solution.end(), loadsChanges))
            add({.fault = node.second ? "restart" : "reload", .node = node.first, .otherNode = {}});
    }
    solution.insert(solution.begin() + position, own.begin(), own.end());
    return solution;
}

} // namespace

Resumer::Resumer(const SavedRun& run, const Exercise& exercise, Runner& runner, Solver& solver)
    : m_exercise(exercise)
    , m_runner(runner)
    , m_solver(solver)
    , m_hintCost(run.hintCost)
{
    // The last step is never replayed: a student who has finished starts over.
    for (std::size_t i = 0;
         i < run.steps.size() && i + 1 < exercise.steps.size() && run.steps[i].id == exercise.steps[i].id; ++i)
        m_steps.push_back(run.steps[i]);
    if (m_steps.size() == run.steps.size())
        m_hints = run.shownHints;
    m_isFinished = m_steps.empty() && m_hints.empty();
    const bool hasFinishedRepair = std::ranges::any_of(std::span(exercise.steps).first(m_steps.size()),
        [](const auto& step) { return std::ranges::any_of(step.solve, isEditAction); });
    m_withholdsPoints = m_steps.size() == run.steps.size() && run.hasFailedWithEdits &&
        !run.hasEditsInFinishedSteps() && hasFinishedRepair;
    m_note = describeFiles(run);
}

bool Resumer::replaysOwnEdits(std::size_t step) const
{
    // A student who has made a repair ahead of its step has no edits in that step.
    const auto hasEdits = [](const SavedStep& saved) { return !saved.edits.empty(); };
    return !m_steps[step].solved && !m_steps[step].skipped &&
        std::ranges::any_of(std::span(m_steps).first(step + 1), hasEdits);
}

std::string Resumer::describeFiles(const SavedRun& run) const
{
    if (m_withholdsPoints)
        return I18n::tr(
            "The lab's solution has replaced your repair, which failed in this step. So this step earns no points.");
    for (std::size_t i = 0; i < m_steps.size(); ++i)
        if (!m_steps[i].solved && !replaysOwnEdits(i) && std::ranges::any_of(m_exercise.steps[i].solve, isEditAction))
            return I18n::tr(
                "Your earlier changes to files and flags are not stored here, so the lab uses its own solution.");
    if (!run.openEdits.empty())
        return I18n::tr("Your files and flags are back. Your changes of this step still need a reload or a restart.");
    return run.hasEdits() ? I18n::tr("Your files and flags are back.") : std::string();
}

void Resumer::tick()
{
    if (m_isFinished || !m_runner.isReady() || m_solver.isBusy())
        return;
    if (!isBusy())
        return finish();
    const auto& saved = m_steps[m_nextStep];
    if (!m_isStepStarted)
        return replayStep(saved);
    if (!m_solver.error().empty()) { // stop resuming; the student redoes this step
        m_steps.resize(m_nextStep);
        m_hints.clear();
        m_note.clear();
        m_withholdsPoints = false;
        return finish();
    }
    if (m_withholdsPoints && m_nextStep + 1 == m_steps.size())
        m_runner.withholdPoints(m_steps.size());
    m_runner.giveBack(m_nextStep, saved);
    m_isStepStarted = false;
    if (++m_nextStep == m_steps.size())
        finish();
}

void Resumer::replayStep(const SavedStep& saved)
{
    m_isStepStarted = true;
    auto actions = m_exercise.steps[m_nextStep].solve;
    if (replaysOwnEdits(m_nextStep))
        actions = withOwnEdits(std::move(actions), saved.edits);
    for (auto& action : actions) {
        const auto savedAnswer = saved.answers.find(action.id);
        if (action.kind == Action::Kind::Answer && savedAnswer != saved.answers.end() && !savedAnswer->second.empty())
            action.value = savedAnswer->second;
    }
    // Skip prediction questions that were added since the save. The lab's answer would look like the student's.
    std::erase_if(actions, [&](const Action& action) {
        const auto* question = action.kind == Action::Kind::Answer ? m_exercise.question(action.id) : nullptr;
        return question && question->outcome.kind != PredictionOutcome::Kind::None && !saved.solved &&
            !saved.answers.contains(action.id);
    });
    m_runner.beginReplay();
    m_solver.begin(actions);
}

void Resumer::finish()
{
    m_isFinished = true;
    for (const int hint : m_hints)
        (void)m_runner.showHint(static_cast<std::size_t>(hint));
    m_runner.payForHints(m_hintCost); // includes the hints just shown
}

} // namespace halab::lab
