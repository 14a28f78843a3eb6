#pragma once

// Plans a drill: selects the failures to inject and their start times.

#include "drill/promise_evaluator.h"
#include "drill/report.h"

#include <vector>

namespace halab::lab::drill {

/// Returns the run without a failure, with which all other runs are compared.
DrillRun planBaselineRun(const Scenario& scenario);

/// Returns the failures to test one at a time, in table order. Equivalent failures are listed only once.
std::vector<DrillFailure> listSingleFailures(const Scenario& scenario, const PromiseEvaluator& evaluator);

/// Returns false for rolling restarts, and for failures so similar to another one that pairing them would add nothing.
bool isTestedInPairs(const DrillFailure& failure);
/// Returns true if each of the two failures has an effect that the other lacks.
bool haveDistinctEffects(const DrillCluster& cluster, const DrillFailure& first, const DrillFailure& second);

DrillRow::Section sectionOf(const std::vector<DrillFailure>& failures);

/// Returns one run for each start time that matters for these failures, or a single run if `isBrief`. The end times are
/// minimums, which the simulation may extend.
std::vector<DrillRun> planRuns(const Scenario& scenario, const PromiseEvaluator& evaluator,
    const std::vector<DrillFailure>& failures, bool isBrief);

/// Adds the plan's assumptions, and the cases that it does not test, to `report`.
void addPlanNotes(const Scenario& scenario, const PromiseEvaluator& evaluator, DrillReport& report);

} // namespace halab::lab::drill
