#pragma once

// Converts a lab definition to a Deployment, ignoring timings and any changes made while the lab ran.

#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// Returns the deployment that `nodes` describe. Their source files are relative to `folder`.
Deployment makeLabDeployment(
    const std::vector<lab::NodeSpec>& nodes, const std::string& folder, const lab::Site& site = {});

} // namespace halab::deploy
