#pragma once

#include "exercise/snapshot.h"
#include "lab/words/step_story.h"

#include <vector>

namespace halab::app {

/// The timeline of a scene, for the projector, the slides and the terminal.
struct SceneStory {
    lab::StoryPeriod period = {};
    std::vector<lab::StoryRow> rows = {};
};

/// Returns the story of the scene's step up to the time of `snapshot`, narrowed to the scene's focus.
SceneStory selectSceneStory(const lab::Scene& scene, const lab::Snapshot& snapshot, const lab::StoryBuilder& story);

} // namespace halab::app
