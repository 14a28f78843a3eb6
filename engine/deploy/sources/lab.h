#pragma once

// A lab as the deployment that it describes: as written, without its timings and whatever happened while it ran.

#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// Of nodes as they are described; their sources are files below `folder`.
Deployment deploymentOf(const std::vector<lab::NodeSpec>& nodes, const std::string& folder, const lab::Site& site = {});

} // namespace halab::deploy
