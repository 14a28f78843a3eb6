#pragma once

// Copies a running cluster into a lab, for `halab http://prometheus-1:9090 …`.

#include "base/result.h"
#include "running/observation.h"

#include <string>
#include <vector>

namespace halab::app {

/// Writes a copy of the observed cluster into clustersFolder() and returns its lab folder. The same servers give the
/// same folder. Fails if no server responded. `notes` receives what was filled in or replaced by stand-ins.
Result<std::string> writeClusterCopy(
    const running::ClusterObservation& observation, std::vector<std::string>* notes = nullptr);

} // namespace halab::app
