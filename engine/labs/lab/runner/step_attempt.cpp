#include "lab/runner/step_attempt.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

using AttemptPhase = StepAttempt::Phase;
using AttemptRestartCause = StepAttempt::RestartCause;

/// The state transition table for an attempt at an exercise step. nextPhase[phase][outcome] is the new phase. Rows and
/// columns follow the declaration order of StepAttempt::Phase and StepAttempt::Outcome.
constexpr std::array<std::array<AttemptPhase, 4>, 5> nextPhase{{
    {AttemptPhase::Waiting, AttemptPhase::Doubtful, AttemptPhase::Failed, AttemptPhase::Passed},
    {AttemptPhase::Running, AttemptPhase::Doubtful, AttemptPhase::Failed, AttemptPhase::Passed},
    {AttemptPhase::Doubtful, AttemptPhase::Doubtful, AttemptPhase::Failed, AttemptPhase::Passed},
    {AttemptPhase::Failed, AttemptPhase::Failed, AttemptPhase::Failed, AttemptPhase::Passed},
    {AttemptPhase::Passed, AttemptPhase::Passed, AttemptPhase::Passed, AttemptPhase::Passed},
}};

/// What happens to a step's timer when the attempt at that step restarts.
enum class ClockAction {
    Keep,
    Start, ///< Starts the step's timer at the event that is passed to StepAttempt::restart().
    /// Stops the clock until an event matches the step's `anchor` pattern. Only events after the one passed to
    /// restart() count.
    WaitForAnchor,
};

/// Selects which checks lose their verdicts when a step restarts.
enum class ResetScope { None, Unsuccessful, AllButAnswers, All };

struct RestartRule {
    AttemptRestartCause cause;
    ClockAction clock;
    ResetScope resetScope;
    bool clearsTimeBreakdowns;
    bool clearsFailureCount;
};

constexpr std::array<RestartRule, 10> restartRules{{
    {AttemptRestartCause::Untouched, ClockAction::Start, ResetScope::None, false, false},
    {AttemptRestartCause::Retry, ClockAction::Start, ResetScope::Unsuccessful, false, false},
    {AttemptRestartCause::Anchor, ClockAction::Start, ResetScope::AllButAnswers, true, false},
    {AttemptRestartCause::NewTrial, ClockAction::Keep, ResetScope::All, true, false},
    {AttemptRestartCause::EarlierStep, ClockAction::WaitForAnchor, ResetScope::AllButAnswers, true, false},
    {AttemptRestartCause::EarlyFailure, ClockAction::WaitForAnchor, ResetScope::AllButAnswers, true, true},
    {AttemptRestartCause::StopUndone, ClockAction::WaitForAnchor, ResetScope::AllButAnswers, true, false},
    {AttemptRestartCause::GoalAction, ClockAction::Start, ResetScope::AllButAnswers, true, false},
    {AttemptRestartCause::Edited, ClockAction::WaitForAnchor, ResetScope::AllButAnswers, true, false},
    {AttemptRestartCause::Reopened, ClockAction::Keep, ResetScope::None, false, false},
}};

bool isInResetScope(const Judge& judge, ResetScope resetScope)
{
    switch (resetScope) {
    case ResetScope::None:
        return false;
    case ResetScope::Unsuccessful:
        return judge.isSettled() && judge.verdict() != ExerciseVerdict::Pass;
    case ResetScope::AllButAnswers:
        return judge.check().predicate->question() == nullptr;
    case ResetScope::All:
        break;
    }
    return true;
}

} // namespace

void StepAttempt::applyOutcome(Outcome outcome, EventId newest)
{
    const auto next = nextPhase.at(static_cast<std::size_t>(m_phase)).at(static_cast<std::size_t>(outcome));
    if (!isLost() && !isReopened())
        m_lostAt = std::max(newest, m_anchor.event);
    if (next == Phase::Failed && m_phase != Phase::Failed)
        ++m_failureCount;
    m_phase = next;
}

void StepAttempt::restart(RestartCause cause, EventId event, Time at, const std::string& node)
{
    const auto& rule = *std::ranges::find(restartRules, cause, &RestartRule::cause);
    m_cause = cause;
    if (cause == RestartCause::Untouched)
        m_clockStartCount = std::max(m_clockStartCount, 1);
    else if (rule.clock == ClockAction::Start || cause == RestartCause::NewTrial)
        ++m_clockStartCount;
    if (rule.clock == ClockAction::Start) {
        m_anchor = {.set = true, .event = event, .at = at};
        m_anchorNode = node;
    } else if (rule.clock == ClockAction::WaitForAnchor) {
        m_anchor = {};
    }
    m_earliestAnchor = rule.clock == ClockAction::WaitForAnchor ? event + 1 : 0;
    for (auto& judge : m_judges) {
        if (isInResetScope(judge, rule.resetScope))
            judge.reset();
    }
    if (rule.clearsTimeBreakdowns)
        m_timeBreakdowns.clear();
    if (rule.clearsFailureCount)
        m_failureCount = 0;
    if (m_phase != Phase::Passed)
        m_phase = m_anchor.set ? Phase::Running : Phase::Waiting;
}

bool StepAttempt::isRetried(EventId lastAction) const
{
    return isLost() && std::max(lastAction, m_buttonPressEvent) > m_lostAt;
}

std::optional<EventId> StepAttempt::anchorSearchStart(EventId earliest) const
{
    if (m_buttonPressEvent > m_anchor.event)
        return std::max(m_buttonPressEvent, m_earliestAnchor);
    if (isLost() || isReopened())
        return m_lostAt + 1;
    if (!m_anchor.set)
        return std::max(earliest, m_earliestAnchor);
    return std::nullopt;
}

} // namespace halab::lab
