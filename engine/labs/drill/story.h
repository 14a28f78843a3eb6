#pragma once

// Generates the texts of a drill report: table cells, and findings with their stories.

#include "drill/promise_evaluator.h"
#include "drill/report.h"

namespace halab::drill {

/// Returns the text of a cell in the failure drill's result table, such as "lost" or "2 times". `violation` is nullptr
/// if the guarantee `promise` was not violated.
std::string formatCellText(DrillPromise promise, const PromiseResult& result, const PromiseViolation* violation);

/// Returns the value for DrillFinding::id. Users store it in .halab.yaml, so its format must not change.
std::string makeFindingId(const DrillFinding& finding);

/// Builds the drill report's finding for one violation of the alerting guarantee `promise`. The caller fills in
/// DrillFinding::rows.
DrillFinding makeFinding(const Scenario& scenario, DrillPromise promise, const DrillRun& run,
    const PromiseResult& result, const PromiseViolation& violation);

/// Builds the finding that no receiver is notified even in the baseline run.
DrillFinding makeNobodyNotifiedFinding(const Scenario& scenario, const DrillRun& run);
/// Returns true if `finding` is that of makeNobodyNotifiedFinding().
bool notifiesNobody(const DrillFinding& finding);

} // namespace halab::drill
