#pragma once

// The entry point of the root cause analysis of drill findings.

#include "verdict/cause.h"
#include "verdict/finding_context.h"

namespace halab::verdict {

/// Finds the cause of a drill finding. The cause is based on the events of the run; the files only supply the
/// responsible lines and a repair. The repair has its edits, but has not been tested yet.
RootCause findRootCause(const FindingContext& context);

} // namespace halab::verdict
