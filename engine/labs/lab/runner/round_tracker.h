#pragma once

// Tracks the rounds of one step (`rounds` in lab.yaml). Each round has its own checks, whose clock starts at the
// round's first matching event. A trial is one pass through all rounds; only the latest trial counts.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class RoundTracker {
public:
    RoundTracker() = default; ///< Creates a tracker that does nothing, for a step that defines no `rounds` in lab.yaml.
    explicit RoundTracker(const Step& step)
        : m_step(&step)
    {
    }

    /// Finds the event that starts the timer of each round. A round is one repetition of the step's experiment.
    /// Considers only the latest pass through the rounds, and only if that pass began at or after `since`. Returns true
    /// if a new pass has started.
    bool update(EventId since, const Evidence& evidence);
    const Judge::Anchor& anchor(const std::string& round) const;

    /// Returns the title, points and verdict of each round (a named part of the exercise step), for display.
    /// `judges[i]` is the evaluator of `checks[i]`.
    std::vector<RoundView> view(
        const std::vector<CheckView>& checks, const std::vector<Judge>& judges, const Evidence& evidence) const;

private:
    const Step* m_step = nullptr;
    /// The ID of the event that started the latest pass through the step's rounds, or 0 before the first pass. A round
    /// is one repetition of the step's experiment.
    EventId m_trialStart = 0;
    std::string m_currentRound; ///< Name of the round that started last.
    std::map<std::string, Judge::Anchor> m_anchors;
};

} // namespace halab::lab
