#pragma once

// Divides the servers of a repository into the deployments that can run by themselves.

#include "lint/deployment_view.h"

#include <string>
#include <vector>

namespace halab::convert {

/// Servers that work together. The file of the first one names the deployment.
using DeploymentCandidate = std::vector<const deploy::DeployedServer*>;

/// Returns the deployments in `input`. An Alertmanager that is defined apart from any Prometheus can be in several.
std::vector<DeploymentCandidate> findDeploymentCandidates(
    const deploy::DeploymentInput& input, const lint::DeploymentView& view);

/// Returns true if one of `servers` certainly cannot start with its files.
bool hasRejectedFile(const lint::DeploymentView& view, const DeploymentCandidate& servers);
bool hasServerOfKind(const DeploymentCandidate& servers, deploy::ServerKind kind);

} // namespace halab::convert
