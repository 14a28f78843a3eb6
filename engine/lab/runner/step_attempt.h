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
        Waiting, ///< The anchor event has not occurred yet.
        Running,
        Doubtful, ///< A check is inconclusive because this computer was too slow.
        Failed,
        Passed, ///< Final, even across restarts.
    };

    /// The combined result of the step's checks.
    enum class Outcome { Open, Doubtful, Failed, Passed };

    /// Why a new attempt begins. The event to pass to restart() is given in parentheses.
    enum class RestartCause {
        Untouched, ///< A step without an anchor starts, or a window expired before the student acted (latest event).
        Retry, ///< A step without an anchor did not pass, and the student has acted since (latest event).
        Anchor, ///< An event matched the step's anchor pattern (that event).
        NewTrial, ///< The step's rounds are played again (no event).
        EarlierStep, ///< A step that this one builds on has restarted (no event).
        EarlyFailure, ///< The step failed before the guide reached it (first event of the step).
        StopUndone, ///< The node whose stop was the anchor is running again (its start event).
    };

    /// Adds a check, which must outlive the attempt.
    void addCheck(const Check& check) { m_judges.emplace_back(check); }

    /// Moves to the phase that follows from `outcome`. `newest` is the last event of the trace.
    void applyOutcome(Outcome outcome, EventId newest);
    void restart(RestartCause cause, EventId event = 0, Time at = zeroTime, const std::string& node = {});
    /// Records that the step's button was pressed after the event `newest`. The next anchor then begins a new attempt,
    /// even if this one could still pass.
    void markButtonPressed(EventId newest) { m_buttonPressEvent = newest + 1; }
    void clearButtonPressed() { m_buttonPressEvent = 0; }

    Phase phase() const { return m_phase; }
    /// Returns true if this attempt can no longer pass.
    bool isLost() const { return m_phase == Phase::Doubtful || m_phase == Phase::Failed; }
    /// Returns true if the attempt is lost and the student has since acted or pressed the step's button.
    bool isRetried(EventId lastAction) const;
    int failureCount() const { return m_failureCount; } ///< Returns the number of failed attempts, including this one.
    const Judge::Anchor& anchor() const { return m_anchor; }
    const std::string& anchorNode() const { return m_anchorNode; } ///< Returns the node of the last anchor event.
    /// Returns the event from which to search for the anchor of a new attempt, or std::nullopt if none is needed.
    /// `earliest` is the first event after the previous step's anchor.
    std::optional<EventId> anchorSearchStart(EventId earliest) const;
    /// Returns true if the attempt is waiting because anchorNode() was started again at or after `event`.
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
    EventId m_earliestAnchor = 0; ///< Earlier events cannot be the anchor.
    EventId m_lostAt = 0; ///< The latest event when the attempt was lost.
    EventId m_buttonPressEvent = 0; ///< First event after the step's button was pressed, or 0.
    int m_failureCount = 0;
    std::vector<Judge> m_judges;
    std::map<std::string, std::vector<LatencyPart>> m_timeBreakdowns;
};

} // namespace halab::lab
