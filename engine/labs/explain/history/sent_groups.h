#pragma once

// Infers the groups of sent and skipped notifications from their alerts, notification log entries and flush times. Logs
// omit the group up to Alertmanager 0.27, and for muted alerts also in 0.28.

#include "explain/history/cluster_history.h"

namespace halab::explain {

/// Sets the group of each Sent or Skipped event that has none, if it can be inferred.
void inferSentGroups(ClusterHistory& clusterHistory);

} // namespace halab::explain
