#pragma once

// Checks a running cluster with the linter's rules, and with the live rules that need runtime state.

#include "deploy/sources/source.h"
#include "lint/finding.h"
#include "observe/discovery.h"
#include "observe/observation.h"

#include <string>
#include <vector>

namespace halab::observe {

/// Registers the lint rules that check running servers. Call it once, before the linter's rule list is used.
void registerLiveRules();

/// Converts an observation to the linter's input, including the records of what could not be determined (deploy::Gap).
deploy::DeploymentInput toDeploymentInput(
    const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried = {});

/// Runs all lint rules on a running cluster. Returns the findings, errors first and with URL passwords redacted. A
/// finding's location is a server's web page. It has no line number, because the page formats the configuration
/// differently from the file.
std::vector<lint::CheckFinding> checkRunningCluster(
    const ClusterObservation& observation, const deploy::DeploymentInput& input);

} // namespace halab::observe
