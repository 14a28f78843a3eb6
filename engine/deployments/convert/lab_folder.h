#pragma once

// Reads a lab folder as the deployment that it describes.

#include "cluster/design/document.h"
#include "deploy/sources/lab.h"
#include "host/disk.h"

namespace halab::convert {

/// Reads the lab in `folder`, which contains lab.yaml. Errors come from the lab loader and include file, line and
/// column.
Result<deploy::Deployment> readLabFolder(const Disk& disk, const std::string& folder);

/// Sets Deployment::isLab, Deployment::hasRealIntervals and Deployment::clusterName.
void setLabProperties(deploy::Deployment& deployment, lab::DesignOrigin origin, const std::string& title);

} // namespace halab::convert
