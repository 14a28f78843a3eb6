#pragma once

// Lists what an observation of a running cluster could not determine. Each piece of missing information becomes a
// deploy::Gap.

#include "deploy/gaps.h"
#include "running/discovery.h"
#include "running/facts.h"

#include <vector>

namespace halab::running {

/// Returns what could not be determined about a server that responded: the data of endpoints that could not be read,
/// and data that no server of its kind reports.
std::vector<deploy::Gap> gapsOfServer(const ObservedServer& observed, const ServerFacts& facts);

/// Returns a record of missing information for each server that was unavailable or was not queried.
std::vector<deploy::Gap> gapsOfCluster(
    const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried);

} // namespace halab::running
