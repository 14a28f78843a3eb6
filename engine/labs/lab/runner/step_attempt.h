#pragma once

// The state of a student's current attempt at one step: its anchor (the event that started its clock), its checks and
// its phase.
//
// applyOutcome() changes the phase, and restart() begins the next attempt. Both are defined by tables in
// step_attempt.cpp, and the Runner decides when to call them.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

class StepAttempt {
public:
    enum class Phase {
        Waiting, ///< The event that starts the step's clock (its anchor) has not occurred yet.
        Running,
        Doubtful, ///< A check is inconclusive because this computer was too slow.
        Failed,
        Passed, ///< The step has passed. This phase is final, even if the attempt is restarted.
    };

    /// The combined result of the step's checks.
    enum class Outcome { Open, Doubtful, Failed, Passed };

    /// Why a new attempt at the exercise step begins. The comment on each value says which event to pass to restart().
    enum class RestartCause {
        /// A new attempt at the exercise step begins before the student has acted. This happens in two cases:
        /// - The step has just begun, and its timer starts without waiting for an event.
        /// - A check's time window has expired while the student did nothing.
        /// Pass the latest event to restart().
        Untouched,
        /// The step is retried in two cases: the student has acted after a failed attempt, or a check was inconclusive.
        /// Used only for steps that need no anchor event to start their timer. Pass the latest event to restart().
        Retry,
        Anchor, ///< An event matched the step's `anchor` pattern, which starts its clock. Pass that event to restart().
        NewTrial, ///< The step's series of failure experiments (its rounds) is played again. restart() needs no event.
        /// An earlier step has restarted, and this step depends on it. No event has to be passed to restart().
        EarlierStep,
        EarlyFailure, ///< The step failed before it became the current step. Pass the step's first event to restart().
        /// The step's clock began when a node stopped, but that node is now running again. Pass the node's start event
        /// to restart().
        StopUndone,
        GoalAction, ///< The student has acted in a step of the kind `goal`. Pass the latest event to restart().
        Edited, ///< An edit has made the last test of a challenge obsolete. Pass the edit to restart().
        Reopened, ///< The last failed check was reset on its own. restart() needs no event.
    };

    /// Adds a check, which must outlive the attempt.
    void addCheck(const Check& check) { m_judges.emplace_back(check); }

    /// Updates the phase of this attempt at an exercise step, such as Running or Passed, according to `outcome`.
    /// `newest` is the ID of the lab's latest event.
    void applyOutcome(Outcome outcome, EventId newest);
    void restart(RestartCause cause, EventId event = 0, Time at = zeroTime, const std::string& node = {});
    /// Records that the step's button was pressed after the event `newest`. The next event that matches the step's
    /// `anchor` pattern then begins a new attempt, even if the current attempt could still pass.
    void markButtonPressed(EventId newest) { m_buttonPressEvent = newest + 1; }
    /// Records that the guide has reached the step. The student has not seen the clock of any earlier attempt.
    void markReached() { m_clockStartCount = int(m_anchor.set); }
    void clearButtonPressed() { m_buttonPressEvent = 0; }

    Phase phase() const { return m_phase; }
    /// Returns true if this attempt can no longer pass.
    bool isLost() const { return m_phase == Phase::Doubtful || m_phase == Phase::Failed; }
    /// Returns true if the student is retrying the step. That is the case if the student acted, or pressed the step's
    /// action button, after this attempt became unable to pass. `lastAction` is the event of the student's latest
    /// action.
    bool isRetried(EventId lastAction) const;
    int failureCount() const { return m_failureCount; } ///< Returns the number of failed attempts, including this one.
    /// Returns true if the step's clock has run for an earlier attempt, too.
    bool isRepeated() const { return m_clockStartCount > 1; }
    const Judge::Anchor& anchor() const { return m_anchor; }
    /// Returns the name of the node on which the latest anchor event occurred. An anchor event starts the step's timer.
    const std::string& anchorNode() const { return m_anchorNode; }
    /// Returns where in the trace to start searching for a new attempt's anchor, the event that starts its clock.
    /// Returns std::nullopt if no new anchor is needed. `earliest` is the first event after the previous step's anchor.
    std::optional<EventId> anchorSearchStart(EventId earliest) const;
    /// Returns true if this attempt was reset because a stopped node was started again at or after `event`. Applies
    /// only if stopping that node had started the step's timer.
    bool wasStopUndoneSince(EventId event) const
    {
        return m_cause == RestartCause::StopUndone && m_earliestAnchor > event;
    }

    std::vector<Judge>& judges() { return m_judges; }
    const std::vector<Judge>& judges() const { return m_judges; }
    /// Returns the breakdown of each check's elapsed time, by check id.
    std::map<std::string, std::vector<LatencyPart>>& timeBreakdowns() { return m_timeBreakdowns; }
    const std::map<std::string, std::vector<LatencyPart>>& timeBreakdowns() const { return m_timeBreakdowns; }

private:
    /// Returns true if an edit has reopened this failed attempt, and it has not passed since. The next anchor event
    /// must then start a new attempt, because the checks that have passed describe an earlier restart or reload.
    bool isReopened() const { return m_cause == RestartCause::Reopened && m_phase != Phase::Passed; }

    Phase m_phase = Phase::Waiting;
    RestartCause m_cause = RestartCause::Untouched; ///< Cause of the last restart.
    Judge::Anchor m_anchor;
    std::string m_anchorNode;
    EventId m_earliestAnchor = 0; ///< Events before this one cannot start the attempt's clock.
    EventId m_lostAt = 0; ///< The newest trace event at the time when the attempt failed or became inconclusive.
    EventId m_buttonPressEvent = 0; ///< First event after the step's button was pressed, or 0.
    int m_failureCount = 0;
    int m_clockStartCount = 0;
    std::vector<Judge> m_judges;
    std::map<std::string, std::vector<LatencyPart>> m_timeBreakdowns;
};

} // namespace halab::lab
