#pragma once

// Keeps a drill from simulating samples that circle forever between Prometheus servers.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::verdict {

/// Removes each remote_write entry that leads back to its own server, directly or through one other. Says so in
/// `caveats`.
void removeRemoteWriteLoops(deploy::Deployment& deployment, std::vector<std::string>& caveats);

} // namespace halab::verdict
