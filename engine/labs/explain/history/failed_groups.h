#pragma once

// Infers the groups of failed notifications. Logs omit the group of a failed attempt up to Alertmanager 0.27, and of
// the final failure up to 0.28. The receiver's routes, other outcomes and flush times usually identify it.

#include "explain/history/cluster_history.h"

namespace halab::explain {

/// Infers the alert group of each failed notification whose log line names no group. If several groups are possible,
/// stores them in HistoryEvent::candidateGroups instead. If no group is possible, the event stays unchanged. All other
/// events must already have their groups.
void inferFailedGroups(ClusterHistory& clusterHistory);

} // namespace halab::explain
