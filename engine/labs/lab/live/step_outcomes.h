#pragma once

#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"

#include <functional>
#include <vector>

namespace halab::lab {

class Runner;

/// Keeps a snapshot of the cluster from when the last check of each step passed. The window shows it beside the step's
/// result, so that both describe the same state. Owned by the session.
class StepOutcomes {
public:
    using SnapshotSource = std::function<SnapshotPtr()>;

    /// Both arguments must outlive this object.
    StepOutcomes(const Runner& runner, const Evidence& evidence);

    /// Takes a snapshot if another check has passed. Must be called after the checks have been evaluated, and between
    /// events, when the nodes' state is consistent.
    void capture(const SnapshotSource& takeSnapshot);
    /// Sets the outcomes and the highlighted nodes of the steps that have passed.
    void fillGuideView(GuideView& guide) const;

private:
    struct Progress {
        std::size_t passedCount = 0; ///< The number of passed checks that observe the cluster.
        std::shared_ptr<const StepOutcome> outcome;
        std::set<std::string> highlightedNodes; ///< Resolved when the step ends, because roles change later.
    };

    std::vector<SceneLine> findChangedLines() const;

    const Runner& m_runner;
    const Evidence& m_evidence;
    std::vector<Progress> m_steps;
    std::vector<NodeSpec> m_nodesBeforeGoal; ///< Empty until the student has reached the goal.
    std::size_t m_firstOpenStep = 0; ///< The outcomes of earlier steps are final.
};

} // namespace halab::lab
