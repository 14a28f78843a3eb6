#pragma once

// Separates the unlabelled, interleaved lines of several Alertmanagers, as written by `kubectl logs -f -l
// app=alertmanager`. Members are identified by timing: position 0 notifies immediately, and the others later.

#include "explain/cluster_history.h"

namespace halab::explain {

/// Splits each log that mixes the lines of several Alertmanagers into numbered members. For example, "all" becomes "all
/// (1)" and "all (2)", and "all (1)" is the one that notifies first. Events must already have their groups.
void splitInterleavedLogs(ClusterHistory& clusterHistory);

} // namespace halab::explain
