#pragma once

// Generates the texts of a drill report: table cells, findings with their stories, and the summary.

#include "drill/judges.h"
#include "drill/report.h"

namespace halab::lab::drill {

/// Returns the text of a table cell, such as "lost" or "2 times". `violation` is nullptr if there is none.
std::string cellTextOf(Promise promise, const Judgement& judgement, const Harm* harm);

/// Builds the finding for a violation. The caller fills in DrillFinding::rows.
Finding findingOf(
    const Scenario& scenario, Promise promise, const Run& run, const Judgement& judgement, const Harm& harm);

/// Builds the finding that no receiver is notified even in the baseline run.
Finding nobodyNotified(const Scenario& scenario, const Run& run);

/// Sets the report's outcome, headline and summary from its rows and findings.
void conclude(Report& report);

} // namespace halab::lab::drill
