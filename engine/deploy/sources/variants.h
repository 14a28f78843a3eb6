#pragma once

// A folder often holds one stack several times: a small and a large compose file, an overlay for each stage. `check`
// judges each. A cluster and an export are made of one.

#include "deploy/sources/source.h"

namespace halab::deploy {

/// Of each stack the variant with the most servers; the others are named among its gaps. Fails if there is neither a
/// Prometheus nor an Alertmanager, and says why.
Result<Deployment> oneDeploymentOf(const Reading& reading);

} // namespace halab::deploy
