#pragma once

// Builds the saved run with which a lab starts at a later step.

#include "exercise/guide_view.h"
#include "lab/saved_run.h"

namespace halab::lab {

/// Returns a run that resumes at `step` (zero-based). The earlier steps are marked as solved by the lab and give no
/// points.
SavedRun preparedRun(const std::vector<std::string>& stepIds, int step, const std::string& timing);
std::vector<std::string> stepIdsOf(const GuideView& guide);

} // namespace halab::lab
