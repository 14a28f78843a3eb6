#pragma once

// Reads a design, or the files of a lab folder, as a deployment.

#include "cluster/design/document.h"
#include "deploy/deployment.h"

#include <map>
#include <string>

namespace halab::convert {

/// Returns the deployment that `design` describes. Its locations are in the lab folder `folder`.
deploy::Deployment makeDesignDeployment(const lab::ClusterDesign& design, const std::string& folder);

/// Loads a lab from the files of its folder, given by their paths in it. Only errors in its nodes count.
Result<lab::Exercise> loadLabFromFiles(const std::map<std::string, std::string>& files);

/// Reads the files of a lab folder, given by their paths in it.
Result<deploy::Deployment> readLabFiles(const std::map<std::string, std::string>& files);

} // namespace halab::convert
