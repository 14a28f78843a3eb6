#pragma once

// Reads a lab folder as the deployment that it describes.

#include "deploy/sources/lab.h"
#include "host/disk.h"

namespace halab::convert {

/// Reads the lab in `folder`, which contains lab.yaml. Errors come from the lab loader and include file, line and
/// column.
Result<deploy::Deployment> readLabFolder(const Disk& disk, const std::string& folder);

/// Returns true if the intervals were chosen for teaching, as in an exercise or the workshop. Returns false for a
/// cluster made from a user's own files, whose intervals are the user's choice.
bool hasLabTimings(const lab::Exercise& exercise);
/// Sets Deployment::isLab and Deployment::clusterName.
void setLabProperties(deploy::Deployment& deployment, const lab::Exercise& exercise);

} // namespace halab::convert
