#pragma once

// Breaks the delay of a notification down into its stages.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <vector>

namespace halab::lab {

/// Splits a notification's delay into stages (scrape, pending, group wait …), using the trace. The delay runs from the
/// event that started the step's clock to the notification that `judge` found. Returns an empty list if fewer than two
/// stages are known.
std::vector<LatencyPart> timeBreakdown(const Judge& judge, Evidence& evidence);

/// Rounds `time` to tenths of a second, as the breakdown shows it.
Duration roundToTenths(Duration time);

} // namespace halab::lab
