#pragma once

// The entry point of the root cause analysis of drill findings.

#include "rootcause/cause.h"
#include "rootcause/finding_context.h"

namespace halab::rootcause {

/// Finds the cause of a drill finding. The cause is based on the events of the run; the files only supply the
/// responsible lines and a repair. The repair has its edits, but has not been tested yet.
RootCause findRootCause(const FindingContext& context);

} // namespace halab::rootcause
