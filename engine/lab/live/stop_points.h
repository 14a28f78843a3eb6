#pragma once

// Where a lab's time stands still by itself: at the next event that somebody asked for (RunUntil), and at the pauses
// that the exercise has placed in its current step.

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

    void setUntil(RunUntil until) { m_until = until; }
    void setLabPauses(bool on) { m_hasLabPauses = on; }
    void setWaitsForReader(bool on) { m_waitsForReader = on; }
    /// Whether time stands still until the step that has just become the current one is shown.
    bool isBeforeStep();

    /// Whether time has to stand still at this event. Call for each, in order, while time runs.
    bool isAt(const Event& event);
    /// The same before the lab's solution answers a question, which somebody may want to ask a class first.
    bool isBefore(const std::string& question);
    /// Each event, also while time stands still.
    void note(const Event& event);
    /// Why it did so last. A pause of the lab loses its words when the student has made its `when` false.
    PauseView last() const;

private:
    bool isAsked(const Event& event);
    bool isFirstTelling(const Event& event);
    bool isMoment(const Event& event) const;
    bool isPause(const Step& step, std::size_t index, const Event& event);
    std::string inWords(const Event& event) const;

    const Exercise& m_exercise;
    const Runner& m_runner;
    Evidence& m_evidence;
    RunUntil m_until = RunUntil::Nothing;
    bool m_hasLabPauses = false;
    bool m_waitsForReader = false;
    /// Pauses of the lab that have been, by step and index: when their event came last.
    std::map<std::pair<std::string, std::size_t>, Time> m_paused;
    std::set<std::pair<EventId, std::string>> m_told; ///< cause and receiver of gossip
    std::set<std::string> m_asked; ///< questions
    EventId m_newest = 0;
    PauseView m_last;
    PredicatePtr m_when; ///< of m_last, if the lab has placed it
    EventId m_actedAt = 0; ///< the newest event that somebody has caused by hand
};

} // namespace halab::lab
