#pragma once

#include "exercise/snapshot.h"
#include "gui/views/lanes/lanes.h"
#include "lab/words/step_timeline.h"

namespace halab::app {

/// Converts a row of a step's timeline for a LaneView whose axis starts at `from`. Blocks in progress extend to `now`.
Lane makeTimelineLane(const lab::TimelineRow& row, Time from, Time now);

} // namespace halab::app
