#pragma once

// What a look at a running cluster has not shown, as gaps of the deployment.

#include "deploy/gaps.h"
#include "running/discovery.h"
#include "running/facts.h"

#include <vector>

namespace halab::running {

/// Of one that has answered: pages that could not be read, and what no server of its kind reports.
std::vector<deploy::Gap> gapsOfServer(const SeenServer& seen, const Facts& facts);

/// Servers that did not answer, or were not asked.
std::vector<deploy::Gap> gapsOfCluster(const Observation& observation, const std::vector<Further>& unasked);

} // namespace halab::running
