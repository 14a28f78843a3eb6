#pragma once

// A student's current attempt at one step: since when its clock runs, what its checks say, and how it stands.
//
// It changes in two ways, and each is a table in step_attempt.cpp: note() moves it to another phase, and restart()
// begins the next attempt. The Runner decides when.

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
        Waiting, ///< for the event that starts its clock
        Running,
        Doubtful, ///< a check cannot be judged, because this machine was too slow
        Failed,
        Passed, ///< for good
    };

    /// What the checks say together.
    enum class Outcome { Open, Doubtful, Failed, Passed };

    /// Why the next attempt begins. Each names the event that restart() is given.
    enum class Cause {
        Untouched, ///< a step without an anchor begins, or a window has ended before the student acted: now
        Retry, ///< a step without an anchor has not passed, and somebody has acted since: now
        Anchor, ///< the event that fits the step's anchor
        NewTrial, ///< the step's rounds are played again: none
        EarlierStep, ///< the step that this one builds on has begun again: none
        EarlyFailure, ///< it failed before the guide asked for it: the beginning of the step
        StopTakenBack, ///< the node whose stop was the anchor runs again: its start
    };

    /// Its check has to outlive the attempt.
    void add(const Check& check) { m_judges.emplace_back(check); }

    /// `newest`: the last event of the trace.
    void note(Outcome outcome, EventId newest);
    void restart(Cause cause, EventId event = 0, Time at = zeroTime, const std::string& node = {});
    /// The step's button was pressed after this event. The next anchor then begins another attempt, also where this one
    /// could still succeed.
    void notePlay(EventId newest) { m_playedFrom = newest + 1; }
    void forgetPlay() { m_playedFrom = 0; }

    Phase phase() const { return m_phase; }
    /// It cannot pass any more.
    bool isLost() const { return m_phase == Phase::Doubtful || m_phase == Phase::Failed; }
    /// Whether it is lost, and the student has acted or pressed the step's button since.
    bool isRetried(EventId lastAction) const;
    int failures() const { return m_failures; } ///< attempts, this one included
    const Judge::Anchor& anchor() const { return m_anchor; }
    const std::string& anchorNode() const { return m_anchorNode; } ///< where the last anchor happened
    /// From which event on an anchor would begin another attempt; nothing if none is wanted. `earliest`: the first
    /// event after the anchor of the step before.
    std::optional<EventId> wantsAnchorFrom(EventId earliest) const;
    /// Whether it waits because anchorNode() was started again after this event.
    bool isTakenBackAfter(EventId event) const { return m_cause == Cause::StopTakenBack && m_notBefore > event; }

    std::vector<Judge>& judges() { return m_judges; }
    const std::vector<Judge>& judges() const { return m_judges; }
    /// By check: what its time is made of.
    std::map<std::string, std::vector<SumPart>>& sums() { return m_sums; }
    const std::map<std::string, std::vector<SumPart>>& sums() const { return m_sums; }

private:
    Phase m_phase = Phase::Waiting;
    Cause m_cause = Cause::Untouched; ///< of the last restart
    Judge::Anchor m_anchor;
    std::string m_anchorNode;
    EventId m_notBefore = 0; ///< earlier events are no anchor
    EventId m_lostAt = 0; ///< the newest event at that moment
    EventId m_playedFrom = 0; ///< 0 = the button was not pressed
    int m_failures = 0;
    std::vector<Judge> m_judges;
    std::map<std::string, std::vector<SumPart>> m_sums;
};

} // namespace halab::lab
