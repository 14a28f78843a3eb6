#pragma once

#include "exercise/snapshot.h"
#include "gui/views/lanes/lanes.h"
#include "lab/words/step_story.h"

namespace halab::app {

/// Converts a row of a step's story for a LaneView whose axis starts at `from`. Blocks in progress extend to `now`.
Lane makeStoryLane(const lab::StoryRow& row, Time from, Time now);

} // namespace halab::app
