#pragma once

#include "exercise/snapshot.h"
#include "lab/words/step_timeline.h"

#include <vector>

namespace halab::app {

/// The timeline of a scene, for the projector, the slides and the terminal.
struct SceneTimeline {
    lab::TimelinePeriod period = {};
    std::vector<lab::TimelineRow> rows = {};
};

/// Returns the timeline of the scene's step up to the time of `snapshot`, narrowed to the scene's focus.
SceneTimeline selectSceneTimeline(
    const lab::Scene& scene, const lab::Snapshot& snapshot, const lab::StepTimelineBuilder& timeline);

} // namespace halab::app
