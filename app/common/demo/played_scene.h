#pragma once

#include "common/demo/chart_query.h"
#include "common/node_state/state_history.h"

namespace halab::app {

/// A scene together with the state of the lab at that moment. It stays valid when the lab moves on or ends.
struct PlayedScene {
    lab::Scene scene;
    lab::SnapshotPtr snapshot = {};
    TopologyState state = {};
    ChartResponse chart = {}; ///< For a scene that shows a chart. Its query is set before the response has come.
};

/// Returns `scene` with the state of the nodes at the time of `snapshot`.
PlayedScene makePlayedScene(lab::Scene scene, const lab::SnapshotPtr& snapshot, const StateHistory& history);

} // namespace halab::app
