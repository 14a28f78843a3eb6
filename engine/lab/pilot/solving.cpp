#include "lab/pilot/solving.h"

#include "base/words.h"
#include "exercise/exercise.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::lab {

namespace solving_detail {

/// The states to restart from, in order, after the solution failed. The second also undoes mistakes from earlier steps.
constexpr std::array tries{journal::Beginning::AsItWas, journal::Beginning::AsSolved};

/// Returns the title of a check of the current step as the guide shows it, with this run's variables filled in.
std::string titleOf(const journal::JournaledSession& run, const std::string& check)
{
    const auto guide = run.runner().view();
    const auto& checks = guide.steps.at(static_cast<std::size_t>(guide.currentStep)).checks;
    const auto found = std::ranges::find(checks, check, &CheckView::id);
    return found == checks.end() ? check : found->title;
}

/// Returns a generous limit for the duration of the step's solution and its checks.
Duration longest(const Step& step)
{
    Duration out = std::chrono::minutes{2};
    for (const auto& action : step.solve)
        out += action.kind == Action::Kind::Wait ? action.duration : Duration{};
    for (const auto& check : step.checks)
        out += check.temporal.to + check.temporal.tolerance;
    return out;
}

} // namespace solving_detail

void Solving::begin()
{
    if (m_state == State::Idle)
        m_state = State::Asked;
}

std::optional<journal::Beginning> Solving::look(journal::JournaledSession& run)
{
    const auto& runner = run.runner();
    if (m_state == State::Idle || !runner.isReady() || run.isResuming())
        return std::nullopt;
    if (m_state == State::Asked) {
        m_step = runner.currentStep();
        m_tries = 0;
        m_state = State::Waiting;
        if (m_step >= 0 && journal::isTouched(run))
            return goBack({});
    }
    if (m_step < 0 || runner.currentStep() != m_step) { // the step has passed
        m_state = State::Idle;
        return std::nullopt;
    }
    if (m_state == State::Waiting)
        start(run);
    const auto why = failure(run);
    return why.empty() ? std::nullopt : goBack(why);
}

void Solving::start(journal::JournaledSession& run)
{
    m_state = State::Running;
    m_until = run.world().now() + solving_detail::longest(*run.runner().step());
    (void)run.solveStep(); // fails only if the step is already being solved
}

std::optional<journal::Beginning> Solving::goBack(const std::string& why)
{
    m_state = State::Waiting;
    if (m_tries < solving_detail::tries.size())
        return solving_detail::tries.at(m_tries++);
    m_state = State::Idle;
    m_error = filled(Words::tr("The lab could not solve this step. The step starts again. %1"), {why});
    return journal::Beginning::AsItWas;
}

/// Returns why the solution failed, or an empty string if it has not.
std::string Solving::failure(journal::JournaledSession& run) const
{
    if (run.world().now() > m_until)
        return Words::tr("The solution took too long.");
    if (run.isSolving())
        return {};
    if (!run.solveError().empty())
        return run.solveError() + ".";
    for (const auto& check : run.runner().step()->checks) {
        const auto* judge = run.runner().judge(check.id);
        if (judge && (judge->verdict() == Verdict::Fail || judge->isDoubtful()))
            return solving_detail::titleOf(run, check.id) + ": " + judge->text();
    }
    return {};
}

std::string Solving::takeError() { return std::exchange(m_error, {}); }

} // namespace halab::lab
