#pragma once

#include "common/demo/chart_query.h"
#include "common/demo/scene_timeline.h"
#include "common/node_state/state_history.h"

namespace halab::app {

/// A scene together with the state of the lab at that moment. It stays valid when the lab moves on or ends.
struct PlayedScene {
    lab::Scene scene;
    lab::SnapshotPtr snapshot = {};
    TopologyState state = {};
    ChartResponse chart = {}; ///< For a scene that shows a chart. Its query is set before the response has come.
    SceneTimeline timeline = {}; ///< For a scene that shows the timeline.
};

/// Returns `scene` with the state of the nodes at its own moment, or else at the time of `present`.
PlayedScene makePlayedScene(lab::Scene scene, const lab::SnapshotPtr& present, const StateHistory& history,
    const lab::StepTimelineBuilder& timeline);

/// Returns the list that a scene shows: its lessons, or the trials of its step. Only a failed trial has a finding.
std::vector<lab::TrialView> listEntriesOf(const PlayedScene& played);
/// Returns the sign in front of a file's line: "+ ", "- " or spaces. A heading has none.
QString lineSignOf(const lab::SceneLine& line);

} // namespace halab::app
