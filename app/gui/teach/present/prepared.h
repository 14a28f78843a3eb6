#pragma once

#include "exercise/guide_view.h"
#include "lab/saved_run.h"

namespace halab::app {

/// A lab as it is when step `step` (from 0) begins: the lab does those before, without points for anybody.
lab::SavedRun preparedRun(const std::vector<std::string>& stepIds, int step, const std::string& timing);
std::vector<std::string> stepIdsOf(const lab::GuideView& guide);

} // namespace halab::app
