#pragma once

// Identifies each member's own peer name, which no log line states. A member joins itself first, so the first name in
// its log is normally its own. But it starts listening slightly earlier, and a peer that starts at the same time can
// join before that.

#include "explain/history/cluster_history.h"

#include <vector>

namespace halab::explain {

/// Ensures that the first PeerJoined event after an Alertmanager starts is its self-join, the event that names the
/// Alertmanager itself. `events` must be sorted by time.
/// The self-join is the first join whose name is logged only once during startup. A peer from `--cluster.peer` is
/// logged twice, as joined and "rejoined".
/// A PeerConnected event before the first join is overwritten with a copy of the self-join. All other PeerConnected
/// events are removed.
void moveSelfJoinsFirst(std::vector<HistoryEvent>& events);

} // namespace halab::explain
