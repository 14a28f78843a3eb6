#pragma once

// Plans a drill: selects the failures to inject and their start times.

#include "drill/promise_evaluator.h"
#include "drill/report.h"

#include <vector>

namespace halab::drill {

/// Plans the failure drill's baseline run, in which nothing fails. All other runs are compared with the baseline.
DrillRun planBaselineRun(const Scenario& scenario);

/// Returns the failures that the drill injects one at a time, in the order of the report's rows. Equivalent failures
/// are listed only once.
std::vector<DrillFailure> listSingleFailures(const Scenario& scenario, const PromiseEvaluator& evaluator);

/// Returns true if the drill should also test `failure` together with a second failure. Returns false for a rolling
/// restart. Also returns false for a graceful stop and for the shorter slow-receiver delay, because similar failures
/// cover these two cases.
bool isTestedInPairs(const DrillFailure& failure);
/// Returns true if the two failures are worth testing together. Returns false if one failure already interrupts every
/// node, or cuts every link, that the other does. Also returns false for two failures of the same receiver.
bool haveDistinctEffects(const DrillCluster& cluster, const DrillFailure& first, const DrillFailure& second);

DrillRow::Section sectionOf(const std::vector<DrillFailure>& failures);
FailedPart failedPartOf(const DrillCluster& cluster, const std::vector<DrillFailure>& failures);
/// Returns true if `failure` is the complete loss of a server, a machine, a zone, a receiver or the gossip. These
/// failures reveal most weak spots, so a drill tries them first.
bool isTypicalFailure(const DrillCluster& cluster, const DrillFailure& failure);

/// Plans one simulation run for each relevant time at which `failures` could begin, or a single run if `isBrief`. Each
/// run's end time is a minimum, which the simulation may extend.
std::vector<DrillRun> planRuns(const Scenario& scenario, const PromiseEvaluator& evaluator,
    const std::vector<DrillFailure>& failures, bool isBrief);

/// Plans the runs in which a restart of all Prometheus servers hits a firing alert with a long `for`. Only
/// DrillPromise::Truthful applies to them. Returns no runs for other failures.
std::vector<DrillRun> planLongHoldRuns(
    const Scenario& scenario, const PromiseEvaluator& evaluator, const std::vector<DrillFailure>& failures);

/// Adds notes to `report` that say what the drill assumes and which cases it does not test.
void addPlanNotes(const Scenario& scenario, const PromiseEvaluator& evaluator, DrillReport& report);

} // namespace halab::drill
