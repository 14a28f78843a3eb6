#include "lab/pilot/solution_supervisor.h"

#include "base/i18n.h"
#include "exercise/exercise.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::lab {

namespace {

/// The ways to restart a step after its automatic solution failed, in the order in which they are tried. FromSolutions
/// also undoes mistakes from earlier steps.
constexpr std::array restartSequence{journal::StepRestartMode::ExactReplay, journal::StepRestartMode::FromSolutions};

/// Returns the title of a check of the current step as the guide shows it, with this run's variables filled in.
std::string checkTitle(const journal::JournaledSession& run, const std::string& check)
{
    const auto guide = run.runner().view();
    const auto& checks = guide.steps.at(static_cast<std::size_t>(guide.currentStep)).checks;
    const auto found = std::ranges::find(checks, check, &CheckView::id);
    return found == checks.end() ? check : found->title;
}

/// Returns a generous limit for the duration of the step's solution and its checks.
Duration solutionTimeout(const Step& step)
{
    Duration out = std::chrono::minutes{2};
    for (const auto& action : step.solve)
        out += action.kind == Action::Kind::Wait ? action.duration : Duration{};
    for (const auto& check : step.checks)
        out += check.temporal.to + check.temporal.tolerance;
    return out;
}

} // namespace

void SolutionSupervisor::begin()
{
    if (m_state == State::Idle)
        m_state = State::Requested;
}

std::optional<journal::StepRestartMode> SolutionSupervisor::poll(journal::JournaledSession& run)
{
    const auto& runner = run.runner();
    if (m_state == State::Idle || !runner.isReady() || run.isResuming())
        return std::nullopt;
    if (m_state == State::Requested) {
        m_step = runner.currentStep();
        m_restartCount = 0;
        m_state = State::WaitingToStart;
        if (m_step >= 0 && journal::isCurrentStepDirty(run))
            return requestRestart({});
    }
    if (m_step < 0 || runner.currentStep() != m_step) { // the step has passed
        m_state = State::Idle;
        return std::nullopt;
    }
    if (m_state == State::WaitingToStart)
        start(run);
    const auto reason = failureReason(run);
    return reason.empty() ? std::nullopt : requestRestart(reason);
}

void SolutionSupervisor::start(journal::JournaledSession& run)
{
    m_state = State::Running;
    m_deadline = run.world().now() + solutionTimeout(*run.runner().step());
    (void)run.solveStep(); // fails only if the step is already being solved
}

std::optional<journal::StepRestartMode> SolutionSupervisor::requestRestart(const std::string& reason)
{
    m_state = State::WaitingToStart;
    if (m_restartCount < restartSequence.size())
        return restartSequence.at(m_restartCount++);
    m_state = State::Idle;
    m_error = formatText(I18n::tr("The lab could not solve this step. The step starts again. %1"), {reason});
    return journal::StepRestartMode::ExactReplay;
}

/// Returns why the lab's automatic solution of the current step failed. Returns an empty string if the solution has not
/// failed.
std::string SolutionSupervisor::failureReason(journal::JournaledSession& run) const
{
    if (run.world().now() > m_deadline)
        return I18n::tr("The solution took too long.");
    if (run.isSolving())
        return {};
    if (!run.solveError().empty())
        return run.solveError() + ".";
    for (const auto& check : run.runner().step()->checks) {
        const auto* judge = run.runner().judge(check.id);
        if (judge && (judge->verdict() == ExerciseVerdict::Fail || judge->isDoubtful()))
            return checkTitle(run, check.id) + ": " + judge->text();
    }
    return {};
}

std::string SolutionSupervisor::takeError() { return std::exchange(m_error, {}); }

} // namespace halab::lab
