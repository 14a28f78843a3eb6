#pragma once

// Copies a running cluster into a lab, so that failures can be tried out safely. The copy has the same configurations,
// rules and flags, the firing alerts, the silences and the failing connections. Mocks replace receivers and
// targets, as in any custom cluster.

#include "base/result.h"
#include "convert/cluster.h"
#include "observe/observation.h"
#include "verdict/drill_input.h"

#include <string>

namespace halab::observe {

/// Returns the files of a lab that reproduces the observed cluster. Whatever the servers do not report is filled in,
/// and listed in the result's notes for the user. Returns an error if the deployment cannot be converted to lab nodes.
Result<convert::ClusterFiles> copyClusterAsLab(const ClusterObservation& observation, const std::string& title);

/// Returns a copy of the observed cluster as input for a drill (a simulation of failures), which supplies its own
/// alerts and silences. Source locations in the copy refer to the servers' web pages.
Result<verdict::DrillInput> copyClusterForDrill(const ClusterObservation& observation);

} // namespace halab::observe
