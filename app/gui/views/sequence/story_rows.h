#pragma once

#include "exercise/snapshot.h"
#include "gui/views/lanes/lanes.h"
#include "lab/words/step_story.h"

namespace halab::app {

/// Returns the node names in the topology view's left-to-right order. That order follows an alert from its cause to its
/// effect, from scrape targets to receivers.
std::vector<std::string> nodesInOrder(const lab::Snapshot& snapshot);

/// Converts a row of a step's story for a LaneView whose axis starts at `from`. Blocks in progress extend to `now`.
Lane makeStoryLane(const lab::StoryRow& row, Time from, Time now);

} // namespace halab::app
