#pragma once

// Reads a lab folder as the deployment that it describes.

#include "deploy/sources/lab.h"
#include "host/disk.h"

namespace halab::deploy {

/// `folder` holds lab.yaml. Errors are the loader's, with file, line and column.
Result<Deployment> readLabFolder(const Disk& disk, const std::string& folder);

/// Whether its intervals are those of a class: an exercise's, or the workshop's. Those of a cluster from somebody's own
/// files are what somebody wanted.
bool hasLabTimings(const lab::Exercise& exercise);

} // namespace halab::deploy
