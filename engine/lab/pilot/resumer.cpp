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
        m_hints = run.hints;
    m_isOver = m_steps.empty() && m_hints.empty();
    if (m_steps.empty())
        return;
    m_speedBefore = m_world.speed();
    m_world.setSpeed(std::max(speed, m_speedBefore));
}

void Resumer::tick()
{
    if (m_isOver || !m_runner.isReady() || m_solver.isBusy())
        return;
    if (!isBusy())
        return showHints();
    const auto& saved = m_steps[m_next];
    if (!m_hasBegun)
        return begin(saved);
    if (!m_solver.error().empty()) { // stop resuming; the student redoes this step
        m_steps.resize(m_next);
        m_hints.clear();
        return end();
    }
    m_runner.giveBack(m_next, saved);
    m_hasBegun = false;
    if (++m_next == m_steps.size())
        end();
}

void Resumer::begin(const SavedStep& saved)
{
    m_hasBegun = true;
    auto actions = m_exercise.steps[m_next].solve;
    for (auto& action : actions) {
        const auto own = saved.answers.find(action.id);
        if (action.kind == Action::Kind::Answer && own != saved.answers.end() && !own->second.empty())
            action.value = own->second;
    }
    // Leave predictions unanswered that were added since the save: the lab's answer would look like the student's.
    std::erase_if(actions, [&](const Action& action) {
        const auto* question = action.kind == Action::Kind::Answer ? m_exercise.question(action.id) : nullptr;
        return question && question->truth.kind != LaterTruth::Kind::None && !saved.solved &&
            !saved.answers.contains(action.id);
    });
    m_runner.beginReplay();
    m_solver.begin(actions);
}

double Resumer::speedFor(double wanted)
{
    if (!isBusy() || wanted <= 0)
        return wanted;
    m_speedBefore = wanted;
    return std::max(speed, wanted);
}

void Resumer::showHints()
{
    m_isOver = true;
    for (const int hint : m_hints)
        (void)m_runner.showHint(static_cast<std::size_t>(hint));
    m_runner.payForHints(m_hintCost); // includes the hints just shown
}

void Resumer::end()
{
    showHints();
    if (m_world.speed() == std::max(speed, m_speedBefore)) // unless the user has changed the speed
        m_world.setSpeed(m_speedBefore);
}

} // namespace halab::lab
