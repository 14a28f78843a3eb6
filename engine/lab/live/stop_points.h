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
    /// Sets whether the lab pauses before a time-dependent step until that step is displayed.
    void setWaitsForReader(bool on) { m_waitsForReader = on; }
    /// Returns true if the lab must pause until the new current step is displayed. This applies only to time-dependent
    /// steps after the first step. Also records the pause.
    bool shouldPauseBeforeStep();

    /// Returns true if the lab must pause at `event`, and records that pause. Call it for each event, in order, while
    /// the lab runs.
    bool shouldPauseAt(const Event& event);
    /// Returns true if the lab must pause before the solution answers `question`, and records that pause. This lets a
    /// teacher ask the class first. Pauses only with RunUntil::Moment, and only once per question.
    bool shouldPauseBeforeQuestion(const std::string& question);
    /// Tracks the user's actions. Call it for each event, also while the lab is paused.
    void onEvent(const Event& event);
    /// Returns the latest pause. The text of an exercise's pause becomes outdated if the student makes the pause's
    /// `when` condition false. A generic "still paused" message then replaces the text.
    PauseView lastPause() const;

private:
    bool matchesRunUntil(const Event& event);
    bool isFirstGossipSend(const Event& event);
    bool isKeyMoment(const Event& event) const;
    bool triggersLabPause(const Step& step, std::size_t index, const Event& event);
    std::string describeEvent(const Event& event) const;

    const Exercise& m_exercise;
    const Runner& m_runner;
    Evidence& m_evidence;
    RunUntil m_runUntil = RunUntil::Nothing;
    bool m_labPausesEnabled = false;
    /// Whether to pause before a time-dependent step until it is displayed.
    bool m_waitsForReader = false;
    /// When each exercise pause last saw its event, keyed by step id and pause index. Holds only pauses that have
    /// triggered.
    std::map<std::pair<std::string, std::size_t>, Time> m_pauseTriggerTimes;
    /// (causing event, recipient) of gossip messages already sent.
    std::set<std::pair<EventId, std::string>> m_seenGossip;
    std::set<std::string> m_pausedQuestions; ///< Questions before which the lab has already paused.
    EventId m_latestEvent = 0;
    PauseView m_lastPause;
    PredicatePtr m_lastPauseCondition; ///< The `when` of m_lastPause; nullptr if it has none.
    EventId m_lastUserAction = 0; ///< The latest event caused by the student or through the API.
};

} // namespace halab::lab
