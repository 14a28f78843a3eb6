#pragma once

#include "analysis/causes/cause.h"
#include "analysis/causes/finding_context.h"

namespace halab::deploy {

/// Finds the cause of a drill finding. The cause rests on the events of the run; the files only supply the responsible
/// lines and a repair. The repair has its edits, but has not been tried yet.
Cause findRootCause(const FindingContext& context);

} // namespace halab::deploy
