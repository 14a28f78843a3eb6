#pragma once

// Which failures a drill tries, and at which moments.

#include "drill/judges.h"
#include "drill/report.h"

#include <vector>

namespace halab::lab::drill {

/// The run without a failure.
Run usualRun(const Scenario& scenario);

/// In the order of the table. Of failures that do the same, only the first.
std::vector<Failure> singleFailures(const Scenario& scenario, const Judges& judges);

/// Whether it is tried together with others: not where another failure is much like it, or where it takes turns.
bool joinsPairs(const Failure& failure);
/// Whether each of the two does something that the other does not.
bool areDistinct(const Cluster& cluster, const Failure& one, const Failure& other);

Row::Section sectionOf(const std::vector<Failure>& failures);

/// One for each moment that matters to these failures. Their ends are the earliest.
std::vector<Run> runsOf(
    const Scenario& scenario, const Judges& judges, const std::vector<Failure>& failures, bool isBrief);

/// What the report says of all this.
void tellOfPlan(const Scenario& scenario, const Judges& judges, Report& report);

} // namespace halab::lab::drill
