#pragma once

// Aggregates the results of drill runs into the cells of the report table and one finding per cause.
//
// Two violations share a cause in three cases: the same exemption applies to both; the baseline run shows both; or the
// same kind of server failed and the same alerts and receivers are affected. A failure that leaves no node for a
// further stage of the path has a cause of its own.

#include "drill/promise_evaluator.h"
#include "drill/report.h"

#include <bitset>
#include <optional>
#include <vector>

namespace halab::drill {

using DrillPromiseSet = std::bitset<promises.size()>; ///< Indexed by indexOf(DrillPromise).

/// One simulation run that the failure drill has planned. Also holds the run's results once the run has finished.
struct PlannedRun {
    /// The report row that this run belongs to, as an index into DrillReport::rows.
    std::size_t row = 0;
    DrillRun run;
    DrillPromiseSet promisesToCheck = {};
    /// The run's result for each guarantee (promise) that the drill tests. std::nullopt until the run has finished.
    std::optional<PromiseResults> results = {};
};

/// Fills in the cells and findings of `report`, whose rows must already exist. `plannedRuns` must be sorted by row, so
/// that the simplest failure illustrates each cause.
void addFindings(const Scenario& scenario, const std::vector<PlannedRun>& plannedRuns, DrillReport& report);

/// Returns, for each finding, the index of the first one in which the same kind of node fails and the same alerts are
/// affected. That may be its own index.
std::vector<std::size_t> groupFindingsBySymptoms(
    const DrillCluster& cluster, const std::vector<DrillFinding>& findings);

/// Returns true if a better configuration could have prevented at least one of the violations.
bool hasAvoidableViolation(const PromiseResult& result);

} // namespace halab::drill
