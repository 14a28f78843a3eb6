#pragma once

// Infers the fingerprints and states of flushed alerts, because Alertmanager 0.33 logs only a count per alert name.

#include "explain/history/cluster_history.h"

namespace halab::explain {

/// Takes the alerts of each such flush from the AlertReceived events of its Alertmanager, and sets
/// HistoryEvent::areAlertsInferred. Leaves a flush unchanged if that gives another number of alerts than it logged.
void inferFlushedAlerts(ClusterHistory& clusterHistory);

} // namespace halab::explain
