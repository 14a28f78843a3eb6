#pragma once

// Infers the groups of failed notifications. Logs omit the group of a failed attempt up to Alertmanager 0.27, and of
// the final failure up to 0.28. The receiver's routes, other outcomes and flush times usually identify it.

#include "explain/cluster_history.h"

namespace halab::explain {

/// Sets the group, or else the candidate groups, of each failure that has none. All other events must already have
/// their groups.
void inferFailedGroups(ClusterHistory& clusterHistory);

} // namespace halab::explain
