#pragma once

// From the judgements of runs to the cells of the table, and to one finding for each cause.
//
// Breaches have one cause where the same excuse holds for them, where the run without a failure shows them, too, or
// where failures that touch the same kind of server harm the same alerts at the same receivers.

#include "drill/judges.h"
#include "drill/report.h"

#include <optional>
#include <vector>

namespace halab::lab::drill {

struct Trial {
    std::size_t row = 0;
    Run run;
    std::optional<Judgements> judgements = {}; ///< none until it is done
};

/// The report has its rows, without cells. Trials are in the order of their rows, so that the plainest failure tells
/// of a cause.
void addFindings(const Scenario& scenario, const std::vector<Trial>& trials, Report& report);

/// Whether a configuration could have prevented one of its harms.
bool isBroken(const Judgement& judgement);

} // namespace halab::lab::drill
