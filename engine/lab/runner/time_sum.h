#pragma once

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <vector>

namespace halab::lab {

/// What the time was spent on between a step's anchor and the notification that its check has found: a scrape had to
/// fail, the rule had to hold, the group had to wait … Read from the trace. Empty where it does not tell at least two
/// parts.
std::vector<SumPart> timeSum(const Judge& judge, Evidence& evidence);

/// A time in tenths of a second, as its sum shows it.
Duration tenths(Duration time);

} // namespace halab::lab
