#pragma once

// Recognises the second machine that an earlier patch has added, by the marks in its files.

#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::pairing {

/// Returns the addresses of the first and the second machine, or none if `deployment` is not such a pair.
std::vector<std::string> findPairedMachines(const deploy::DeploymentInput& input, const deploy::Deployment& deployment);

} // namespace halab::pairing
