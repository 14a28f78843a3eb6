#pragma once

// Finds the Service below which a pod has its DNS name. Used by `halab check` and `halab pair`.

#include "deploy/deployment.h"

namespace halab::lint {

/// Returns the Service in the names of `pod`, such as "pod-0.service", or nullptr if the files have none.
const deploy::ServiceFrontend* findGoverningService(
    const deploy::Deployment& deployment, const deploy::DeployedServer& pod);

} // namespace halab::lint
