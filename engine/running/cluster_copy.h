#pragma once

// Copies a running cluster into a lab, so that failures can be tried out safely. The copy has the same configurations,
// rules and flags, the firing alerts, the silences and the failing connections. Stand-ins replace receivers and
// targets, as in any custom cluster.

#include "analysis/causes/drill_input.h"
#include "analysis/cluster/cluster.h"
#include "base/result.h"
#include "running/observation.h"

#include <string>

namespace halab::running {

/// Returns the files of a lab folder with the copy. Whatever the servers do not report is filled in, and listed in the
/// notes. Returns an error if the deployment cannot be converted to lab nodes.
Result<deploy::ClusterFiles> copyClusterAsLab(const ClusterObservation& observation, const std::string& title);

/// Returns the copy as input for a drill, which supplies its own alerts and silences. Its source locations are the
/// servers' web pages.
Result<deploy::DrillInput> copyClusterForDrill(const ClusterObservation& observation);

} // namespace halab::running
