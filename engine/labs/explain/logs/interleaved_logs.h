#pragma once

// Separates the unlabelled, interleaved lines of several Alertmanagers, as written by `kubectl logs -f -l
// app=alertmanager`. Members are identified by timing: position 0 notifies immediately, and the others later.

#include "explain/history/cluster_history.h"

namespace halab::explain {

/// Detects logs that mix the lines of several Alertmanagers, and assigns their events to separate, numbered
/// Alertmanagers. For example, "all" becomes "all (1)" and "all (2)". Number 1 is the Alertmanager that notifies first.
/// The alert group of each event must already be set.
void splitInterleavedLogs(ClusterHistory& clusterHistory);

} // namespace halab::explain
