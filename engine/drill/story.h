#pragma once

// A breach of a promise in words.

#include "drill/judges.h"
#include "drill/report.h"

namespace halab::lab::drill {

/// For a cell of the table: "lost", "2 times".
std::string cellTextOf(Promise promise, const Judgement& judgement, const Harm* harm);

/// Without its rows.
Finding findingOf(
    const Scenario& scenario, Promise promise, const Run& run, const Judgement& judgement, const Harm& harm);

/// That nobody is notified even without a failure.
Finding nobodyNotified(const Scenario& scenario, const Run& run);

/// Sets outcome, headline and summary from the rest.
void conclude(Report& report);

} // namespace halab::lab::drill
