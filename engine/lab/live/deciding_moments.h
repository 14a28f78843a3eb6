#pragma once

#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// Keeps the picture of each step's deciding moment. The session owns it. It only observes, and sets no timer.
class DecidingMoments {
public:
    /// `evidence` must outlive this object.
    explicit DecidingMoments(const Evidence& evidence);

    /// Handles the next event of the trace. `currentStep` is zero-based, or -1.
    void onEvent(const Event& event, int currentStep);
    /// Stores the moments that are due. Must be called between events, when the nodes' state is consistent.
    void capture(const std::function<Snapshot()>& takeSnapshot);
    /// Sets StepView::moment of the steps that have passed.
    void fillGuideView(GuideView& guide) const;

private:
    struct Candidate {
        Time dueAt = Time::max();
        SnapshotPtr snapshot = {};
    };
    struct Progress {
        Candidate lastCheck, chosenByLab;
        bool awaitsEvent = true; ///< False once the event of StepMoment::on has happened in this attempt.
        bool hasJustPassed = false;
        std::string anchorNode;
        std::shared_ptr<const DecidingMoment> moment;
    };

    void finishStep(std::size_t index);

    const Evidence& m_evidence;
    std::vector<Progress> m_steps;
};

} // namespace halab::lab
