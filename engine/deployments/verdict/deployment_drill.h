#pragma once

// Drills a deployment or a lab. The drill first finds what breaks, then repeats the run of each finding to find its
// root cause, and finally tests the repairs. The interface mirrors drill::Drill.
//
//     DeploymentDrill drill(*makeDrillInput(input), {});
//     drill.finish();                        // or: while (!drill.advance()) { … }
//     const DeploymentDrillResult result = drill.result();

#include "drill/drill.h"
#include "verdict/cause.h"
#include "verdict/drill_input.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

namespace halab::verdict {

struct DeploymentDrillResult {
    drill::DrillReport report;
    /// The root causes of the drill's findings, in the order of the findings. Only findings that a better configuration
    /// could avoid have a cause. Several findings can share a cause. Empty until all runs are done.
    std::vector<RootCause> causes;
    /// The rule of each error and warning of `halab check` that the user has not accepted.
    std::vector<std::string> checkRules = {};
    bool isAsExported = false; ///< The cluster is a design, and was drilled with what its export adds.

    /// Returns the cause of a finding, or nullptr if the finding is unavoidable or has not been analyzed yet.
    const RootCause* causeOf(std::size_t findingIndex) const;
};

class DeploymentDrill {
public:
    /// Prepares the drill. If `options` has a time budget, a fifth of the budget is reserved for the root cause
    /// analysis of the drill's findings.
    DeploymentDrill(DrillInput input, drill::DrillOptions options);
    ~DeploymentDrill();
    DeploymentDrill(const DeploymentDrill&) = delete;
    DeploymentDrill& operator=(const DeploymentDrill&) = delete;

    /// Does the next piece of the failure drill or of its root cause analysis. Returns true when both are finished. A
    /// call that analyzes a finding takes as long as a complete simulation run.
    bool advance();
    /// Runs all remaining steps. Calls `progress` between them, and stops early if `isCancelled` returns true.
    void finish(const std::function<void()>& progress = {}, const std::function<bool()>& isCancelled = {});

    std::size_t runCount() const;
    std::size_t completedRunCount() const;
    /// Returns true if all failures have been simulated and the root causes of the findings are still being analyzed.
    bool isAnalyzing() const;
    DeploymentDrillResult result() const;
    /// Returns the result with the findings that result() withholds because of doubts. Its texts may contain secrets.
    DeploymentDrillResult resultWithoutDoubts() const;
    std::shared_ptr<const drill::Scenario> scenario() const;
    const DrillInput& input() const;

private:
    class State;
    std::unique_ptr<State> m_state;
};

} // namespace halab::verdict
