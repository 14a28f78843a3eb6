#pragma once

// Infers the groups of failed notifications. Logs omit the group of a failed attempt up to Alertmanager 0.27, and of
// the final failure up to 0.28. The receiver's routes, other outcomes and flush times usually identify it.

#include "explain/cluster_history.h"

namespace halab::explain {

/// Fills in the group of each failure that was logged without a group. If several groups are possible, sets
/// HistoryEvent::candidateGroups instead. A failure without any candidate stays unchanged. All other events must
/// already have their groups.
void inferFailedGroups(ClusterHistory& clusterHistory);

} // namespace halab::explain
