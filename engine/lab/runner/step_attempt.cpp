#include "lab/runner/step_attempt.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace step_attempt_detail {

using Phase = StepAttempt::Phase;
using Cause = StepAttempt::Cause;

/// The phase transitions: a row for each Phase, and a column for each Outcome in declaration order.
constexpr std::array<std::array<Phase, 4>, 5> nextPhase{{
    {Phase::Waiting, Phase::Doubtful, Phase::Failed, Phase::Passed},
    {Phase::Running, Phase::Doubtful, Phase::Failed, Phase::Passed},
    {Phase::Doubtful, Phase::Doubtful, Phase::Failed, Phase::Passed},
    {Phase::Failed, Phase::Failed, Phase::Failed, Phase::Passed},
    {Phase::Passed, Phase::Passed, Phase::Passed, Phase::Passed},
}};

/// What a restart does to the attempt's clock.
enum class Timing {
    Stays,
    Starts, ///< Start it at the event of the restart.
    Waits, ///< Stop it until an anchor occurs after that event.
};

/// The checks whose verdicts a restart resets.
enum class Verdicts { None, Lost, AllButAnswers, All };

struct Restart {
    Cause cause;
    Timing clock;
    Verdicts verdicts;
    bool forgetsSums;
    bool forgetsFailures;
};

constexpr std::array<Restart, 7> restarts{{
    {Cause::Untouched, Timing::Starts, Verdicts::None, false, false},
    {Cause::Retry, Timing::Starts, Verdicts::Lost, false, false},
    {Cause::Anchor, Timing::Starts, Verdicts::AllButAnswers, true, false},
    {Cause::NewTrial, Timing::Stays, Verdicts::All, true, false},
    {Cause::EarlierStep, Timing::Waits, Verdicts::AllButAnswers, true, false},
    {Cause::EarlyFailure, Timing::Waits, Verdicts::AllButAnswers, true, true},
    {Cause::StopTakenBack, Timing::Waits, Verdicts::AllButAnswers, true, false},
}};

bool isAmong(const Judge& judge, Verdicts verdicts)
{
    switch (verdicts) {
    case Verdicts::None:
        return false;
    case Verdicts::Lost:
        return judge.isSettled() && judge.verdict() != Verdict::Pass;
    case Verdicts::AllButAnswers:
        return judge.check().predicate->question() == nullptr;
    case Verdicts::All:
        break;
    }
    return true;
}

} // namespace step_attempt_detail

void StepAttempt::note(Outcome outcome, EventId newest)
{
    const auto next =
        step_attempt_detail::nextPhase.at(static_cast<std::size_t>(m_phase)).at(static_cast<std::size_t>(outcome));
    if (!isLost())
        m_lostAt = std::max(newest, m_anchor.event);
    if (next == Phase::Failed && m_phase != Phase::Failed)
        ++m_failures;
    m_phase = next;
}

void StepAttempt::restart(Cause cause, EventId event, Time at, const std::string& node)
{
    namespace detail = step_attempt_detail;
    const auto& rule = *std::ranges::find(detail::restarts, cause, &detail::Restart::cause);
    m_cause = cause;
    if (rule.clock == detail::Timing::Starts) {
        m_anchor = {.set = true, .event = event, .at = at};
        m_anchorNode = node;
    } else if (rule.clock == detail::Timing::Waits) {
        m_anchor = {};
    }
    m_notBefore = rule.clock == detail::Timing::Waits ? event + 1 : 0;
    for (auto& judge : m_judges) {
        if (detail::isAmong(judge, rule.verdicts))
            judge.reset();
    }
    if (rule.forgetsSums)
        m_sums.clear();
    if (rule.forgetsFailures)
        m_failures = 0;
    if (m_phase != Phase::Passed)
        m_phase = m_anchor.set ? Phase::Running : Phase::Waiting;
}

bool StepAttempt::isRetried(EventId lastAction) const
{
    return isLost() && std::max(lastAction, m_playedFrom) > m_lostAt;
}

std::optional<EventId> StepAttempt::wantsAnchorFrom(EventId earliest) const
{
    if (m_playedFrom > m_anchor.event)
        return std::max(m_playedFrom, m_notBefore);
    if (isLost())
        return m_lostAt + 1;
    if (!m_anchor.set)
        return std::max(earliest, m_notBefore);
    return std::nullopt;
}

} // namespace halab::lab
