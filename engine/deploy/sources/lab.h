#pragma once

// A lab as the deployment that it describes: as written, without its timings and whatever happened while it ran.

#include "deploy/deployment.h"
#include "host/disk.h"
#include "lab/exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// `folder` holds lab.yaml. Errors are the loader's, with file, line and column.
Result<Deployment> readLabFolder(const Disk& disk, const std::string& folder);

/// Whether its intervals are those of a class: an exercise's, or the workshop's. Those of a cluster from somebody's own
/// files are what somebody wanted.
bool hasLabTimings(const lab::Exercise& exercise);

/// Of nodes as they are described; their sources are files below `folder`.
Deployment deploymentOf(const std::vector<lab::NodeSpec>& nodes, const std::string& folder, const lab::Site& site = {});

} // namespace halab::deploy
