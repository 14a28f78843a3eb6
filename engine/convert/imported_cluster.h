#pragma once

// A cluster that was opened from a user's deployment runs without its TLS, resources and other settings. These
// functions restore them for an export.

#include "base/result.h"
#include "deploy/deployment.h"
#include "host/disk.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::convert {

/// The file in a cluster's folder that lists the absolute paths from which it was opened, one on each line.
inline constexpr char importedFromFileName[] = "imported-from.txt";
/// Starts the last line of that file if the user has chosen one of several deployments.
inline constexpr std::string_view importedDeploymentPrefix = "--deployment=";

/// Returns `source` with the changes that the user has made to its cluster: to files, flags, machines and the set of
/// servers. `cluster` is the cluster as it is now.
Result<deploy::Deployment> applyClusterEdits(const deploy::Deployment& source, const deploy::Deployment& cluster);

/// Calls applyClusterEdits() if the lab in `folder` was opened from a deployment. Returns an error if that deployment
/// can no longer be read.
Result<deploy::Deployment> restoreImportedSettings(
    const Disk& disk, const std::string& folder, const deploy::Deployment& cluster);

/// Returns the files with which to save the running lab. The arguments are as for readRunningLab().
std::map<std::string, std::string> labFilesToSave(const Disk& disk, const std::string& folder,
    const std::string& timing, const std::map<std::string, std::string>& files);

} // namespace halab::convert
