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

/// Returns true if the failure should also be tested together with a second failure. Rolling restarts are excluded. So
/// are Stop and the short receiver delay, because similar failures already cover them.
bool isTestedInPairs(const DrillFailure& failure);
/// Returns true if the two failures are worth testing together. Returns false if one failure already interrupts every
/// node, or cuts every link, that the other does. Also returns false for two failures of the same receiver.
bool haveDistinctEffects(const DrillCluster& cluster, const DrillFailure& first, const DrillFailure& second);

DrillRow::Section sectionOf(const std::vector<DrillFailure>& failures);

/// Plans one simulation run for each relevant time at which `failures` could begin, or a single run if `isBrief`. Each
/// run's end time is a minimum, which the simulation may extend.
std::vector<DrillRun> planRuns(const Scenario& scenario, const PromiseEvaluator& evaluator,
    const std::vector<DrillFailure>& failures, bool isBrief);

/// Adds the plan's assumptions, and the cases that it does not test, to `report`.
void addPlanNotes(const Scenario& scenario, const PromiseEvaluator& evaluator, DrillReport& report);

} // namespace halab::lab::drill
