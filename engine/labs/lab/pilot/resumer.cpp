#include "lab/pilot/resumer.h"

#include "base/i18n.h"
#include "exercise/question.h"
#include "lab/pilot/replay_plan.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"

#include <algorithm>
#include <span>

namespace halab::lab {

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
    m_plan = planReplay(exercise, m_steps, run.editsIncludeLoads);
}

std::string Resumer::describeFiles(const SavedRun& run) const
{
    if (m_withholdsPoints)
        return I18n::tr(
            "The lab's solution has replaced your repair, which failed in this step. So this step earns no points.");
    for (std::size_t i = 0; i < m_steps.size(); ++i)
        if (!m_steps[i].solved && !replaysOwnEdits(std::span(m_steps).first(i + 1)) &&
            std::ranges::any_of(m_exercise.steps[i].solve, isEditAction))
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
        return m_runner.isPreparing() ? void() : replayStep(saved);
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
    auto actions = m_plan[m_nextStep];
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
