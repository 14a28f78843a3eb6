#pragma once

// Chooses among the variants of a stack, such as a small and a large compose file, or one overlay per stage. `check`
// evaluates all of them, but a cluster or an export is built from one.

#include "deploy/sources/source.h"

namespace halab::deploy {

/// Returns the deployment. If the input has several variants of the same servers, keeps the variant with the most
/// servers and lists the others as skipped in Deployment::gaps. Returns an error that explains why if there is no
/// Prometheus or Alertmanager.
Result<Deployment> selectDeploymentVariant(const DeploymentInput& input);

} // namespace halab::deploy
