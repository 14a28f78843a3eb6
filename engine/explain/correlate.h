#pragma once

// Correlates log lines to recover what single lines omit: the group of a notification, the writer of a notification log
// entry, and clock offsets.

#include "explain/cluster_history.h"

namespace halab::explain {

/// Fills in missing groups and entry writers, and converts all times to the first member's clock.
void correlateEvents(ClusterHistory& clusterHistory);

} // namespace halab::explain
