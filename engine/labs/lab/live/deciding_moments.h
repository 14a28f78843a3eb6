#pragma once

#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Runner;

/// Keeps the picture of each step's deciding moment: the latest event that its main checks rest on, or the one that the
/// lab names. The session owns it. It only observes, and sets no timer.
class DecidingMoments {
public:
    using SnapshotSource = std::function<SnapshotPtr()>;

    /// Both arguments must outlive this object.
    DecidingMoments(const Runner& runner, const Evidence& evidence);

    /// Handles the next event of the trace.
    void onEvent(const Event& event);
    /// Stores the moments that are due. Must be called after the checks have been evaluated, and between events, when
    /// the nodes' state is consistent.
    void capture(const SnapshotSource& takeSnapshot);
    /// Sets the moments and the highlighted nodes of the steps that have passed.
    void fillGuideView(GuideView& guide) const;

private:
    /// An event, and the cluster just after it.
    struct Candidate {
        Event event = {};
        SnapshotPtr snapshot = {};
    };
    /// What is known of a step that has not passed. Its checks may run before the guide reaches it.
    struct Progress {
        Candidate ofChecks, chosenByLab;
        Time chosenDueAt = Time::max();
        bool awaitsChosenEvent = true; ///< False once the event of StepMoment::on has happened in this attempt.
        std::size_t passedCount = 0; ///< The number of passed checks that observe the cluster.
        SnapshotPtr outcome; ///< The cluster at the last change of `passedCount`.
        /// The student's latest command that the solution does not have. An earlier picture shows what they gave up.
        EventId lastCorrection = 0;
        bool hasJustPassed = false;
    };
    struct PassedStep {
        std::shared_ptr<const DecidingMoment> moment;
        std::set<std::string> highlightedNodes;
        bool isJudgedOnCopy = false;
    };

    void followChecks(std::size_t index, const SnapshotSource& takeSnapshot);
    PassedStep finishStep(std::size_t index);

    const Runner& m_runner;
    const Evidence& m_evidence;
    std::vector<Progress> m_progress;
    std::vector<std::optional<PassedStep>> m_passedSteps;
};

} // namespace halab::lab
