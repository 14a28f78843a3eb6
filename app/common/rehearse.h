#pragma once

// A twin of a running cluster, as a cluster of one's own: `halab http://prometheus-1:9090 …`.

#include "base/result.h"
#include "running/observation.h"

#include <string>
#include <vector>

namespace halab::app {

/// Writes the twin below the user's data, where all clusters are, and returns its folder, which can be opened as a lab.
/// The same servers give the same folder again. Fails where none of them has answered. `notes`: what is filled in, and
/// what is played by stand-ins.
Result<std::string> writeTwin(const running::Observation& observation, std::vector<std::string>* notes = nullptr);

} // namespace halab::app
