#pragma once

// Decides when a lab pauses automatically: at the next event that the user requested (RunUntil), and at the pauses that
// the exercise defines in its current step.

#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <map>
#include <set>
#include <string>
#include <utility>

namespace halab::lab {

class StopPoints {
public:
    StopPoints(const Exercise& exercise, const Runner& runner, Evidence& evidence)
        : m_exercise(exercise)
        , m_runner(runner)
        , m_evidence(evidence)
    {
    }

    void setRunUntil(RunUntil until) { m_runUntil = until; }
    /// Enables or disables the pauses that the exercise defines.
    void setLabPauses(bool on) { m_labPausesEnabled = on; }
    /// Sets whether the lab chooses no pause at all, because the student is not looking at the guide.
    void setSuspended(bool on) { m_isSuspended = on; }
    bool isSuspended() const { return m_isSuspended; }
    /// Sets whether the lab pauses at the start of an exercise step that depends on time. The pause lasts until the GUI
    /// has displayed the step.
    void setWaitsForReader(bool on) { m_waitsForReader = on; }
    /// Returns true if the lab must pause until the GUI has displayed the exercise step that just began, and records
    /// that pause. Only steps that depend on time cause a pause. The exercise's first step never does.
    bool shouldPauseBeforeStep();

    /// Returns true if the lab must pause at `event`, and records that pause. Call it for each event, in order, while
    /// the lab runs.
    bool shouldPauseAt(const Event& event);
    /// Records that the lab pauses for a scene of a demo.
    void recordScenePause();
    /// Tracks the user's actions. Call it for each event, also while the lab is paused.
    void onEvent(const Event& event);
    /// Returns the lab's latest pause, for display. A pause defined by the exercise may have a `when` condition. If the
    /// student has since made that condition false, a generic "still paused" message replaces the pause's outdated
    /// text.
    PauseView lastPause() const;

private:
    bool choosesPauses() const { return m_labPausesEnabled && !m_isSuspended; }
    bool matchesRunUntil(const Event& event);
    bool isFirstGossipSend(const Event& event);
    bool triggersLabPause(const Step& step, std::size_t index, const Event& event);
    std::string describePause(const Event& event) const;

    const Exercise& m_exercise;
    const Runner& m_runner;
    Evidence& m_evidence;
    RunUntil m_runUntil = RunUntil::Nothing;
    bool m_labPausesEnabled = false, m_isSuspended = false;
    /// If true, the lab pauses at the start of a time-dependent step until the guide displays that step.
    bool m_waitsForReader = false;
    /// The time of the latest matching event for each pause that the exercise defines. Keyed by step ID and pause
    /// index. A pause has an entry only after it has triggered once.
    std::map<std::pair<std::string, std::size_t>, Time> m_pauseTriggerTimes;
    /// The gossip messages already sent, each identified by the event that caused it and by its recipient.
    std::set<std::pair<EventId, std::string>> m_seenGossip;
    EventId m_latestEvent = 0;
    PauseView m_lastPause;
    /// The `when` condition that the exercise defines for the latest pause, or nullptr if that pause has no condition.
    PredicatePtr m_lastPauseCondition;
    EventId m_lastUserAction = 0; ///< The latest event caused by the student or through the API.
};

} // namespace halab::lab
