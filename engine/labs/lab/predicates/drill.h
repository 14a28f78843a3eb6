#pragma once

// Trace queries that the `drill` predicate shares with the Runner.

#include "lab/evidence/evidence.h"

#include <string>

namespace halab::lab {

/// Returns the start of the latest drill at or after `since`, or nullptr if there is none or a file or flag has changed
/// since it started.
const Event* findCurrentDrill(EventId since, const Evidence& evidence);

/// Tells the student which running node has not loaded its changed files or flags. Returns an empty string if all have.
std::string describeUnloadedChange(const Evidence& evidence);

} // namespace halab::lab
