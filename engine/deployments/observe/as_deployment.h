#pragma once

// Converts an observation of a running cluster to a Deployment, for the linter and the cluster builder. Source
// locations in the Deployment point to the servers' web pages, such as "http://prometheus-1:9090/config".

#include "deploy/deployment.h"
#include "observe/discovery.h"
#include "observe/facts.h"
#include "observe/observation.h"

namespace halab::observe {

/// Builds a deployment whose servers have the same names as in `observation`. What the APIs do not report stays
/// unknown: an Alertmanager's flags, where a server stores its data, and its other host names. Unavailable servers are
/// left out. The unknown values, the unavailable servers and the discovered servers in `unqueried` are recorded as
/// missing information (deploy::Gap).
deploy::Deployment asDeployment(
    const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried = {});

/// Converts one observed server to the deployment model, and records what is unknown about it (deploy::Gap). The caller
/// may have modified `facts` after extracting them from `observed`.
deploy::DeployedServer toDeploymentServer(const ObservedServer& observed, const ServerFacts& facts);

} // namespace halab::observe
