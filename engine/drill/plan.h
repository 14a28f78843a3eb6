#pragma once

// Plans a drill: selects the failures to inject and their start times.

#include "drill/judges.h"
#include "drill/report.h"

#include <vector>

namespace halab::lab::drill {

/// Returns the run without a failure, with which all other runs are compared.
Run usualRun(const Scenario& scenario);

/// Returns the failures to test one at a time, in table order. Equivalent failures are listed only once.
std::vector<Failure> singleFailures(const Scenario& scenario, const Judges& judges);

/// Returns false for rolling restarts, and for failures so similar to another one that pairing them would add nothing.
bool joinsPairs(const Failure& failure);
/// Returns true if each of the two failures has an effect that the other lacks.
bool areDistinct(const Cluster& cluster, const Failure& one, const Failure& other);

Row::Section sectionOf(const std::vector<Failure>& failures);

/// Returns one run for each start time that matters for these failures, or a single run if `isBrief`. The end times are
/// minimums, which the simulation may extend.
std::vector<Run> runsOf(
    const Scenario& scenario, const Judges& judges, const std::vector<Failure>& failures, bool isBrief);

/// Adds the plan's assumptions, and the cases that it does not test, to `report`.
void tellOfPlan(const Scenario& scenario, const Judges& judges, Report& report);

} // namespace halab::lab::drill
