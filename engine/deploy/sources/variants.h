#pragma once

// Chooses among the variants of a stack, such as a small and a large compose file, or one overlay per stage. `check`
// evaluates all of them, but a cluster or an export is built from one.

#include "deploy/sources/source.h"

namespace halab::deploy {

/// Returns the deployment without duplicate setups. The input may deploy the same servers in several alternative ways
/// (variants). The variant with the most servers is kept, and the others are listed as skipped in Deployment::gaps. If
/// the input has no Prometheus or Alertmanager, returns an error with the likely reason.
Result<Deployment> selectDeploymentVariant(const DeploymentInput& input);

} // namespace halab::deploy
