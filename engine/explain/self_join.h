#pragma once

// Identifies each member's own peer name, which no log line states. A member joins itself first, so the first name in
// its log is normally its own. But it starts listening slightly earlier, and a peer that starts at the same time can
// join before that.

#include "explain/cluster_history.h"

#include <vector>

namespace halab::explain {

/// Removes all PeerConnected events. If one precedes a member's first join, replaces it with the member's own join: the
/// first peer logged only once during startup. (A peer from `--cluster.peer` is logged twice, as joined and
/// "rejoined".) `events` must be sorted by time.
void moveSelfJoinsFirst(std::vector<HistoryEvent>& events);

} // namespace halab::explain
