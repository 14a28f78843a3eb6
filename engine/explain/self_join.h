#pragma once

// Identifies each member's own peer name, which no log line states. A member joins itself first, so the first name in
// its log is normally its own. But it starts listening slightly earlier, and a peer that starts at the same time can
// join before that.

#include "explain/cluster_history.h"

#include <vector>

namespace halab::explain {

/// Makes each member's own join its first one, and removes all PeerConnected events. If a PeerConnected event precedes
/// the first join, it is replaced with the member's own join. The own join is the first whose name is logged only once
/// during startup; a peer from `--cluster.peer` is logged twice, as joined and "rejoined". `events` must be sorted by
/// time.
void moveSelfJoinsFirst(std::vector<HistoryEvent>& events);

} // namespace halab::explain
