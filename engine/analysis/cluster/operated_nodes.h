#pragma once

// Generates configuration files from prometheus-operator resources, which our Prometheus and Alertmanager cannot read
// directly.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// Returns `deployment` with the files that the operator would generate, and the targets that it would discover among
/// the servers. Appends the differences to `notes`.
Deployment withOperatorFiles(const Deployment& deployment, std::vector<std::string>& notes);

} // namespace halab::deploy
