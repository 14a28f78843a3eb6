#pragma once

// The repair for a cluster whose servers nobody scrapes: the jobs and rules with which an export makes them watch each
// other.

#include "verdict/cause_edits.h"

namespace halab::verdict {

/// Adds that repair to `cause`, and returns true. Returns false if a server is already scraped, or if the input is not
/// a lab, because only a lab tells at which address each server reaches the others.
bool addSelfMonitoring(const FindingContext& context, RootCause& cause);

} // namespace halab::verdict
