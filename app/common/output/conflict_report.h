#pragma once

// Words the conflicts of a merge, for the terminal and the window.

#include "common/output/output_merge.h"

#include <string>

namespace halab::app {

/// Returns the lines that show the first conflicts, without secrets. Returns an empty string if there are none, or if
/// the user has chosen a side.
std::string describeConflicts(const MergedFolder& folder);

} // namespace halab::app
