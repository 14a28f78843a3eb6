#pragma once

// Supplies what a drill needs but repositories often lack. Each function changes a copy of the deployment.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::verdict {

/// Gives each server whose configuration was not read that of its image or operator, or a single route.
void supplyConfigurations(deploy::Deployment& deployment, std::vector<std::string>& caveats);
/// Adds webhooks if no receiver of any Alertmanager has an integration.
void supplyReceivers(deploy::Deployment& deployment, std::vector<std::string>& caveats);
/// Adds an alert for each route if no Prometheus has one other than a heartbeat. Returns true if it did.
bool supplyRules(deploy::Deployment& deployment);

} // namespace halab::verdict
