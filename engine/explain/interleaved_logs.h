#pragma once

// Separates the unlabelled, interleaved lines of several Alertmanagers, as written by `kubectl logs -f -l
// app=alertmanager`. Members are identified by timing: position 0 notifies immediately, and the others later.

#include "explain/cluster_history.h"

namespace halab::explain {

/// Replaces each interleaved stream with numbered members, of which "all (1)" notifies first. Events must already have
/// their groups.
void splitInterleavedLogs(ClusterHistory& clusterHistory);

} // namespace halab::explain
