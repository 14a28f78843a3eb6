#pragma once

// Correlates log lines to recover what single lines omit: the group of a notification, the writer of a notification log
// entry, and clock offsets.

#include "explain/history/cluster_history.h"

namespace halab::explain {

/// Infers what the logs omit, such as the alert group of an event and the Alertmanager that wrote a notification log
/// entry. Also converts all times to the clock of the first Alertmanager.
void correlateEvents(ClusterHistory& clusterHistory);

} // namespace halab::explain
