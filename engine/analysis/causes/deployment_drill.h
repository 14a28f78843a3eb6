#pragma once

// Drills a deployment or a lab. The drill first finds what breaks, then repeats the run of each finding to find its
// root cause, and finally tests the repairs. The interface mirrors lab::drill::Drill.
//
//     DeploymentDrill drill(*makeDrillInput(input), {});
//     drill.finish();                        // or: while (!drill.advance()) { … }
//     const DeploymentDrillResult result = drill.result();

#include "analysis/causes/cause.h"
#include "analysis/causes/drill_input.h"
#include "drill/drill.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

namespace halab::deploy {

struct DeploymentDrillResult {
    lab::drill::DrillReport report;
    /// Causes of the avoidable findings, in the order of the findings. Several findings can share a cause. Empty until
    /// all runs are done.
    std::vector<RootCause> causes;

    /// Returns the cause of a finding, or nullptr if the finding is unavoidable or has not been analyzed yet.
    const RootCause* causeOf(std::size_t findingIndex) const;
};

class DeploymentDrill {
public:
    /// Prepares the drill. If `options` has a time budget, a fifth of it is reserved for finding the causes.
    DeploymentDrill(DrillInput input, lab::drill::DrillOptions options);
    ~DeploymentDrill();
    DeploymentDrill(const DeploymentDrill&) = delete;
    DeploymentDrill& operator=(const DeploymentDrill&) = delete;

    /// Does one step, and returns true when everything is done. A step that analyzes a finding takes as long as a
    /// complete run.
    bool advance();
    /// Runs all remaining steps. Calls `progress` between them, and stops early if `isCancelled` returns true.
    void finish(const std::function<void()>& progress = {}, const std::function<bool()>& isCancelled = {});

    std::size_t runCount() const;
    std::size_t completedRunCount() const;
    bool isAnalyzing() const; ///< Returns true if the runs are finished and the causes are being analyzed.
    DeploymentDrillResult result() const;
    std::shared_ptr<const lab::drill::Scenario> scenario() const;
    const DrillInput& input() const;

private:
    class State;
    std::unique_ptr<State> m_state;
};

} // namespace halab::deploy
