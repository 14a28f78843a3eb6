#include "lab/pilot/resumer.h"

#include "exercise/question.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"

namespace halab::lab {

Resumer::Resumer(const SavedRun& run, const Exercise& exercise, Runner& runner, Solver& solver, World& world)
    : m_exercise(exercise)
    , m_runner(runner)
    , m_solver(solver)
    , m_world(world)
    , m_hintCost(run.hintCost)
{
    // The last step is never replayed: a student who has finished starts over.
    for (std::size_t i = 0;
         i < run.steps.size() && i + 1 < exercise.steps.size() && run.steps[i].id == exercise.steps[i].id; ++i)
        m_steps.push_back(run.steps[i]);
    if (m_steps.size() == run.steps.size())
        m_hints = run.shownHints;
    m_isFinished = m_steps.empty() && m_hints.empty();
    if (m_steps.empty())
        return;
    m_speedToRestore = m_world.speed();
    m_world.setSpeed(std::max(replaySpeed, m_speedToRestore));
}

void Resumer::tick()
{
    if (m_isFinished || !m_runner.isReady() || m_solver.isBusy())
        return;
    if (!isBusy())
        return showHints();
    const auto& saved = m_steps[m_nextStep];
    if (!m_isStepStarted)
        return replayStep(saved);
    if (!m_solver.error().empty()) { // stop resuming; the student redoes this step
        m_steps.resize(m_nextStep);
        m_hints.clear();
        return finish();
    }
    m_runner.giveBack(m_nextStep, saved);
    m_isStepStarted = false;
    if (++m_nextStep == m_steps.size())
        finish();
}

void Resumer::replayStep(const SavedStep& saved)
{
    m_isStepStarted = true;
    auto actions = m_exercise.steps[m_nextStep].solve;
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

double Resumer::speedFor(double requested)
{
    if (!isBusy() || requested <= 0)
        return requested;
    m_speedToRestore = requested;
    return std::max(replaySpeed, requested);
}

void Resumer::showHints()
{
    m_isFinished = true;
    for (const int hint : m_hints)
        (void)m_runner.showHint(static_cast<std::size_t>(hint));
    m_runner.payForHints(m_hintCost); // includes the hints just shown
}

void Resumer::finish()
{
    showHints();
    if (m_world.speed() == std::max(replaySpeed, m_speedToRestore)) // unless the user has changed the speed
        m_world.setSpeed(m_speedToRestore);
}

} // namespace halab::lab
