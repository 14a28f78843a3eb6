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

    /// Why a new attempt begins. Each value says which event to pass to restart().
    enum class RestartCause {
        /// The student has not acted yet. Used at the beginning of a step whose clock needs no event to start it. Also
        /// used when a check's time window expires before the student acts. Pass the latest event to restart().
        Untouched,
        /// The step is tried again, because it failed and the student has acted since, or because a check was
        /// inconclusive. Used only for steps that have no anchor event to start their timer. Pass the latest event to
        /// restart().
        Retry,
        Anchor, ///< An event matched the step's `anchor` pattern, which starts its clock. Pass that event to restart().
        NewTrial, ///< The step's series of failure experiments (its rounds) is played again. restart() needs no event.
        /// An earlier step has restarted, and this step depends on it. No event has to be passed to restart().
        EarlierStep,
        EarlyFailure, ///< The step failed before it became the current step. Pass the step's first event to restart().
        /// The step's clock began when a node stopped, but that node is now running again. Pass the node's start event
        /// to restart().
        StopUndone,
    };

    /// Adds a check, which must outlive the attempt.
    void addCheck(const Check& check) { m_judges.emplace_back(check); }

    /// Moves to the phase that follows from `outcome`. `newest` is the last event of the trace.
    void applyOutcome(Outcome outcome, EventId newest);
    void restart(RestartCause cause, EventId event = 0, Time at = zeroTime, const std::string& node = {});
    /// Records that the step's button was pressed after the event `newest`. The next event that matches the step's
    /// `anchor` pattern then begins a new attempt, even if the current attempt could still pass.
    void markButtonPressed(EventId newest) { m_buttonPressEvent = newest + 1; }
    void clearButtonPressed() { m_buttonPressEvent = 0; }

    Phase phase() const { return m_phase; }
    /// Returns true if this attempt can no longer pass.
    bool isLost() const { return m_phase == Phase::Doubtful || m_phase == Phase::Failed; }
    /// Returns true if the attempt can no longer pass, and the student has since acted or pressed the step's button.
    bool isRetried(EventId lastAction) const;
    int failureCount() const { return m_failureCount; } ///< Returns the number of failed attempts, including this one.
    const Judge::Anchor& anchor() const { return m_anchor; }
    /// Returns the node of the event that last started the step's clock.
    const std::string& anchorNode() const { return m_anchorNode; }
    /// Returns where in the trace to start searching for a new attempt's anchor, the event that starts its clock.
    /// Returns std::nullopt if no new anchor is needed. `earliest` is the first event after the previous step's anchor.
    std::optional<EventId> anchorSearchStart(EventId earliest) const;
    /// Returns true if the attempt is waiting because a node's stop was undone. That stop had started the step's clock,
    /// and the node was started again at or after `event`.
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
    Phase m_phase = Phase::Waiting;
    RestartCause m_cause = RestartCause::Untouched; ///< Cause of the last restart.
    Judge::Anchor m_anchor;
    std::string m_anchorNode;
    EventId m_earliestAnchor = 0; ///< Events before this one cannot start the attempt's clock.
    EventId m_lostAt = 0; ///< The newest trace event at the time when the attempt failed or became inconclusive.
    EventId m_buttonPressEvent = 0; ///< First event after the step's button was pressed, or 0.
    int m_failureCount = 0;
    std::vector<Judge> m_judges;
    std::map<std::string, std::vector<LatencyPart>> m_timeBreakdowns;
};

} // namespace halab::lab
