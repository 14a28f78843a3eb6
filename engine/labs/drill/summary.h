#pragma once

// Gives a drill report its verdict: a promise is broken, or they hold for what was tried, or they cannot be judged.

#include "drill/report.h"

namespace halab::drill {

/// Sets the report's outcome, headline and summary from its rows, findings and doubts.
void summarizeReport(DrillReport& report);

} // namespace halab::drill
