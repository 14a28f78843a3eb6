#pragma once

// Derives the picture of a simulated copy from the recording of its trial. The window holds it for a finished step that
// was judged on copies.

#include "base/result.h"
#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"

#include <string>
#include <string_view>

namespace halab::app {

struct TrialPicture {
    std::string banner; ///< Says that this is a copy, and names the trial.
    lab::SnapshotPtr snapshot;
    TopologyState state;
    lab::EventBatch events; ///< All events of the trial.
};

/// Returns the copy just after its last notification, or at its end if it has none. `recording` is the content of the
/// trial's recording file. The zero-based `step` of `guide` decides what the cards show.
Result<TrialPicture> makeTrialPicture(std::string_view recording, const lab::GuideView& guide, int step);

} // namespace halab::app
