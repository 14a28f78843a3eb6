#pragma once

// Lists what an observation of a running cluster could not determine. Each piece of missing information becomes a
// deploy::Gap.

#include "deploy/gaps.h"
#include "observe/discovery.h"
#include "observe/facts.h"

#include <vector>

namespace halab::observe {

/// Lists the information that is missing about a server even though the server responded. This covers API endpoints
/// that could not be read. It also covers facts that the API never reports, such as whether data survives a restart.
std::vector<deploy::Gap> gapsOfServer(const ObservedServer& observed, const ServerFacts& facts);

/// Returns a record of missing information for each server that was unavailable or was not queried.
std::vector<deploy::Gap> gapsOfCluster(
    const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried);

} // namespace halab::observe
