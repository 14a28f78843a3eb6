#pragma once

// Copies a running cluster into a lab, for `halab http://prometheus-1:9090 …`.

#include "base/result.h"
#include "convert/cluster_note.h"
#include "observe/observation.h"

#include <string>
#include <vector>

namespace halab::app {

/// Generates a lab that copies the observed cluster, and returns the lab's folder under clustersFolder(). The same
/// server addresses always give the same folder. Fails if no server responded. `notes` receives messages about the
/// parts that were filled in or simulated.
Result<std::string> writeClusterCopy(
    const observe::ClusterObservation& observation, convert::ClusterNotes* notes = nullptr);

} // namespace halab::app
